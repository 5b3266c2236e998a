package io.kha.internal.checks;

import io.kha.Cni;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Pool;
import io.kha.Taint;
import io.kha.internal.model.Draft;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the pools of nodes. Their hosts' names and addresses are checked with all others, in {@link HostCheck}. */
final class PoolCheck implements Check {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");
    private static final String WORD_REMEDY =
            "at most 63 letters, digits, -, _ and ., with a letter or digit at both ends";
    private static final List<String> EFFECTS = List.of("NoSchedule", "PreferNoSchedule", "NoExecute");
    private static final Pattern KUBELETS_LABEL = Pattern.compile("(beta\\.)?kubernetes\\.io/(hostname|os|arch)");
    private static final Pattern CONTROLLERS_TAINT = Pattern.compile("node\\.(cloudprovider\\.)?kubernetes\\.io/.*");

    @Override
    public void check(Draft draft, Findings findings) {
        var names = new HashSet<String>();
        var places = new HashMap<Host, String>();
        var members = draft.poolHosts();
        var byFirstLabel = new HashMap<String, Host>();
        var listed = Lists.concat(draft.masters(), draft.listedWorkers());
        listed.forEach(host -> byFirstLabel.putIfAbsent(host.name().replaceFirst("\\..*", ""), host));
        listed.forEach(host -> byFirstLabel.remove(host.name()));
        for (int i = 0; i < draft.pools().size(); i++) {
            var pool = draft.pools().get(i);
            var where = "pools[" + i + "]";
            if (!NameForms.label(pool.name())) {
                findings.error(
                        where + ".name",
                        Shown.quoted(pool.name()) + " is not an RFC 1123 label",
                        NameForms.LABEL_REMEDY);
            } else if (!names.add(pool.name())) {
                findings.error(where + ".name", "two pools are named " + pool.name(), "give each pool its own name");
            }
            hosts(where + ".hosts", pool, members.get(i), listed, places, findings);
            shortNames(where + ".hosts", members.get(i), byFirstLabel, findings);
            reach(
                    where,
                    pool,
                    pool.isMasters()
                            ? Collections.frequency(draft.poolsByHost().values(), pool)
                            : members.get(i).size(),
                    findings);
            pool.labels().forEach((key, value) -> label(where + ".labels", key, value, findings));
            taints(where + ".taints", pool.taints(), findings);
            kubelet(where, pool, draft, findings);
            pool.maxUnavailable().ifPresent(most -> MaintenanceCheck.share(where + ".maxUnavailable", most, findings));
        }
        if (VersionCheck.lacks(draft, Release::isMaintained)) {
            Map.of("pools", !draft.pools().isEmpty(), "mastersRunPods", draft.mastersRunPods()).entrySet().stream()
                    .filter(Map.Entry::getValue)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .forEach(setting -> findings.error(
                            setting,
                            "kha does not manage the labels and taints of nodes before Kubernetes 1.15",
                            KeyEdits.remove("the setting")
                                    .byHandIf(setting.equals("pools"))
                                    .and(Remedies.manual(
                                            ", and use kubectl label and kubectl taint after the apply"))));
        }
        dns(draft, findings);
    }

    private static void hosts(
            String where, Pool pool, List<Host> hosts, List<Host> listed, Map<Host, String> places, Findings findings) {
        if (pool.isMasters() && !hosts.isEmpty()) {
            findings.error(
                    where,
                    "the pool named masters cannot list hosts, because it contains every master that is in no other pool",
                    Remedies.either(
                            KeyEdits.remove("the hosts").byHandIf(!listed.containsAll(hosts)),
                            "give the pool another name"));
        }
        for (int i = 0; i < hosts.size(); i++) {
            var other = places.putIfAbsent(hosts.get(i), pool.name());
            if (other != null) {
                findings.error(
                        where + "[" + i + "]",
                        Shown.plain(hosts.get(i).name()) + " is already in the pool " + Shown.plain(other),
                        "list each host once, in one pool");
            }
        }
    }

    private static void shortNames(String where, List<Host> hosts, Map<String, Host> byFirstLabel, Findings findings) {
        for (int i = 0; i < hosts.size(); i++) {
            var meant = byFirstLabel.get(hosts.get(i).address());
            if (meant != null) {
                findings.warning(
                        where + "[" + i + "]",
                        Shown.plain(hosts.get(i).address()) + " is read as an additional worker, not as the host "
                                + Shown.plain(meant.name()),
                        "write the whole name if you mean that host");
            }
        }
    }

    /** Finds settings that reach no node, or more nodes than they can be right for. */
    private static void reach(String where, Pool pool, int nodes, Findings findings) {
        if (nodes == 0 && !pool.isMasters()) {
            findings.warning(
                    where,
                    "the pool " + Shown.plain(pool.name()) + " has no hosts, so its settings apply to no node",
                    "list the pool's hosts (only the pool named masters needs no list)");
        }
        Stream.<Map<String, ?>>of(pool.kubeletArgs(), pool.kubelet())
                .flatMap(settings -> settings.entrySet().stream())
                .filter(it -> nodes > 1 && Judgement.isOfOneKubelet(it.getKey(), it.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> !KubeletFields.isCommon(name)) // no pool may have these
                .forEach(name -> findings.error(
                        where,
                        name + " must differ for each host, but the pool has " + nodes + " hosts",
                        Remedies.either(
                                KeyEdits.remove(
                                        "it",
                                        where
                                                + (pool.kubeletArgs().containsKey(name) ? ".kubeletArgs." : ".kubelet.")
                                                + name),
                                "give each of these hosts a separate pool")));
    }

    /** Checks what labels and taints have in common. */
    private static void pair(String where, String key, String value, Findings findings) {
        int slash = key.indexOf('/');
        if (!WORD.matcher(key.substring(slash + 1)).matches()
                || (slash >= 0 && !NameForms.domain(key.substring(0, slash)))) {
            findings.error(
                    where,
                    Shown.quoted(key) + " is not a key that Kubernetes accepts",
                    "use " + WORD_REMEDY + ", optionally prefixed by a domain and a /");
        } else if (NodeRoles.KEYS.contains(key)) {
            findings.error(
                    where,
                    key + " marks a master, and kha sets it itself",
                    KeyEdits.remove("it; to let masters run pods, write " + findings.syntax(Remedy.MASTERS_RUN_PODS)));
        }
        if (!value.isEmpty() && !WORD.matcher(value).matches()) {
            findings.error(
                    where, Shown.quoted(value) + " is not a value that Kubernetes accepts", "use " + WORD_REMEDY);
        }
    }

    private static void label(String labels, String key, String value, Findings findings) {
        var where = labels + "." + Shown.plain(key);
        pair(where, key, value, findings);
        if (KUBELETS_LABEL.matcher(key).matches()) {
            findings.error(where, "each kubelet sets this label itself", KeyEdits.remove("the label"));
        }
    }

    private static void taints(String list, List<Taint> taints, Findings findings) {
        var seen = new HashSet<List<String>>();
        for (int i = 0; i < taints.size(); i++) {
            var taint = taints.get(i);
            var where = list + "[" + i + "]";
            pair(where, taint.key(), taint.value(), findings);
            if (!EFFECTS.contains(taint.effect())) {
                findings.error(
                        where,
                        Shown.quoted(taint.toString()) + " does not end in the effect of a taint",
                        "end it in :NoSchedule, :PreferNoSchedule or :NoExecute");
            } else if (!seen.add(List.of(taint.key(), taint.effect()))) {
                findings.error(
                        where,
                        "two taints have the key " + Shown.plain(taint.key()) + " and the effect " + taint.effect(),
                        "keep one of them");
            }
            if (CONTROLLERS_TAINT.matcher(taint.key()).matches()) {
                findings.error(
                        where,
                        "Kubernetes' controllers set and remove taints such as " + Shown.plain(taint.key()),
                        "use a key in a domain of your own");
            }
        }
    }

    private static void kubelet(String where, Pool pool, Draft draft, Findings findings) {
        KubeadmCheck.kubelet(where + ".kubelet", pool.kubelet(), findings);
        findings.flags(where + ".kubeletArgs", pool.kubeletArgs());
        var common = "kha keeps this setting the same on all nodes, so a pool cannot set it";
        pool.kubelet().keySet().stream()
                .filter(KubeletFields::isCommon)
                .forEach(field ->
                        findings.error(where + ".kubelet." + field, common, KeyEdits.remove("it from the pool")));
        pool.kubeletArgs().keySet().stream()
                .filter(KubeletFields::isCommon)
                .forEach(flag ->
                        findings.error(where + ".kubeletArgs." + flag, common, KeyEdits.remove("it from the pool")));
        if (pool.kubelet().containsKey("registerWithTaints")
                || pool.kubeletArgs().containsKey("register-with-taints")) {
            findings.error(
                    where, "a kubelet sets its taints only once, when its node registers", "use the pool's taints");
        }
        var flags = draft.kubeadm().extraArgs(Kubeadm.Component.KUBELET);
        if (!pool.kubelet().isEmpty() && draft.binaries() == null) {
            var instead = "use the pool's kubeletArgs, such as max-pods";
            if (VersionCheck.lacks(draft, Release::kubeletReadsDropIns)) {
                findings.error(
                        where + ".kubelet",
                        "before Kubernetes 1.30, kubeadm gives all kubelets the same configuration",
                        instead);
            } else if (flags.containsKey("config-dir") || pool.kubeletArgs().containsKey("config-dir")) {
                findings.error(
                        where + ".kubelet",
                        "kha needs the kubelet's flag config-dir for these fields, but the definition sets it too",
                        Remedies.manual("remove the flag, or " + instead));
            }
        }
        pool.kubelet()
                .keySet()
                .forEach(field -> flags.keySet().stream()
                        .filter(flag -> !flag.equals("feature-gates") && KubeletFields.isFlagOf(flag, field))
                        .forEach(flag -> findings.warning(
                                where + ".kubelet." + field,
                                "the cluster's flag " + flag + " overrides this field",
                                "set the flag in the pool's kubeletArgs, or use the field for the cluster too")));
        maxPods(where, pool, draft, findings);
    }

    /** Other networks have their own way to give pods addresses. */
    private static void maxPods(String where, Pool pool, Draft draft, Findings findings) {
        var cni = draft.network();
        var most = Optional.<Object>ofNullable(pool.kubeletArgs().get("max-pods"))
                .orElseGet(() -> pool.kubelet().getOrDefault("maxPods", 0))
                .toString();
        if (!most.matches("[0-9]{1,9}")) {
            findings.error(where, Shown.quoted(most) + " is not a number of pods", "give a whole number, such as 110");
        } else if (cni != null && cni.kind() != Cni.Kind.NONE) {
            room(where, most, cni.podSubnet(), cni.nodePrefix(), findings);
            Optional.ofNullable(draft.dualStack())
                    .ifPresent(dual -> room(where, most, dual.podSubnet(), dual.nodePrefix(), findings));
        }
    }

    private static void room(String where, String most, String podSubnet, int nodePrefix, Findings findings) {
        Ip.network(podSubnet)
                .map(pods -> pods.getBitCount() - nodePrefix)
                .filter(bits -> bits >= 2 && bits < 30)
                .map(bits -> (1 << bits) - 3)
                .filter(addresses -> addresses < Integer.parseInt(most))
                .ifPresent(addresses -> findings.error(
                        where,
                        "a node may run up to " + most + " pods, but its /" + nodePrefix + " has addresses for "
                                + addresses,
                        "allow fewer pods, or give the network a shorter nodePrefix"));
    }

    /** The cluster's DNS tolerates the taint of masters, and kubeadm's also CriticalAddonsOnly. */
    private static void dns(Draft draft, Findings findings) {
        var pools = draft.poolsByHost();
        var closed = !draft.masters().isEmpty()
                && Lists.concat(draft.masters(), draft.workers()).stream()
                        .map(pools::get)
                        .allMatch(pool ->
                                pool != null && pool.taints().stream().anyMatch(taint -> keepsDnsAway(taint, draft)));
        if (closed && (draft.binaries() == null || draft.binaries().hasDns())) {
            findings.error(
                    "pools",
                    "every node has a taint that the cluster's DNS pods do not tolerate",
                    "leave the masters or some workers without such a taint");
        }
    }

    private static boolean keepsDnsAway(Taint taint, Draft draft) {
        return Taints.isStrict(taint) && !(taint.key().equals("CriticalAddonsOnly") && draft.binaries() == null);
    }
}
