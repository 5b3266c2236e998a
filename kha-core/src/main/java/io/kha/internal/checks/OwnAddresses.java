package io.kha.internal.checks;

import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a host's own address in the settings that say where a program listens. A client's setting may well name a host. */
public final class OwnAddresses implements Check {
    private static final Pattern LISTENS = Pattern.compile("(?i).*(bind-?address|listen|advertise).*|address");
    private static final Pattern BETWEEN = Pattern.compile("[/,\\[\\]]|(?<=\\.\\d{1,3}):");

    /** Whether a flag or field tells a program to listen at this address, or to advertise it. */
    public static boolean has(String name, String value, String address) {
        return LISTENS.matcher(name).matches() && BETWEEN.splitAsStream(value).anyMatch(address::equals);
    }

    /** The value that listens on any host. Empty where a program also tells others that address. */
    public static Optional<String> forAll(String name, String value, String address) {
        var any = address.contains(":") ? "::" : "0.0.0.0";
        // A second listener on the same port, as on loopback, could not bind beside it.
        return Stream.of(value.split(",", -1))
                .filter(part -> has(name, part, address) && !name.matches(".*(advertise|client-urls|peer-urls).*"))
                .map(part -> part.replace(address, any))
                .findFirst();
    }

    @Override
    public void check(Draft draft, Findings findings) {
        var nodes = Lists.concat(draft.masters(), draft.workers());
        check("etcd.extraArgs", draft.etcd().extraArgs(), draft.etcdMembers(), findings);
        draft.etcd().extraArgs().forEach((name, value) -> ownUrls(name, value, draft, findings));
        check("kubeadm.kubelet", draft.kubeadm().kubelet(), nodes, findings);
        for (var program : Component.values()) {
            check(
                    "kubeadm.extraArgs." + key(program),
                    draft.kubeadm().extraArgs(program),
                    program == Component.KUBELET ? nodes : draft.masters(),
                    findings);
            draft.kubeadm().extraArgs(program).forEach((name, value) -> bind(program, name, value, draft, findings));
        }
        if (draft.masters().size() > 1 && draft.binaries() == null) {
            forOneMaster(draft, findings);
        }
    }

    /** Flags that suit a single master, and that an adoption may have imported from it. */
    private static void forOneMaster(Draft draft, Findings findings) {
        for (var program : List.of(Component.CONTROLLER_MANAGER, Component.SCHEDULER)) {
            if ("false".equals(draft.kubeadm().extraArgs(program).get("leader-elect"))) {
                findings.warning(
                        "kubeadm.extraArgs." + key(program) + ".leader-elect",
                        "without leader election, the instances on several masters work against each other",
                        KeyEdits.remove("the flag").and(Remedies.manual(", and apply that before you add masters")));
            }
        }
        var servers = draft.kubeadm().extraArgs(Component.APISERVER).getOrDefault("etcd-servers", "");
        var named = draft.masters().stream()
                .filter(master -> servers.contains("//" + Ip.bracketed(master.address()) + ":"))
                .toList();
        if (draft.etcd().isStacked() && named.size() == 1 && !servers.contains(",")) {
            findings.warning(
                    "kubeadm.extraArgs.apiserver.etcd-servers",
                    "all API servers use only the etcd member on " + named.getFirst() + ", and fail with that host",
                    KeyEdits.remove("the flag, so that each uses the member on its own master"));
        }
    }

    private static void bind(Component program, String name, String value, Draft draft, Findings findings) {
        if (!value.contains(OwnUrls.ADDRESS)) {
            return;
        }
        var where = "kubeadm.extraArgs." + key(program) + "." + Shown.plain(name);
        if (program == Component.KUBELET || !name.equals(OwnUrls.BIND) || !value.equals(OwnUrls.ADDRESS)) {
            findings.error(
                    where,
                    "{address} can only be the whole bind-address of a control plane component",
                    "use a value that suits all hosts");
        } else if (draft.binaries() != null || VersionCheck.lacks(draft, Release::takesPatches)) {
            findings.error(where, "{address} needs kubeadm, and Kubernetes 1.22 or later", "listen on 0.0.0.0");
        }
    }

    private static void ownUrls(String name, String value, Draft draft, Findings findings) {
        if (!value.contains(OwnUrls.ADDRESS)) {
            return;
        }
        var where = "etcd.extraArgs." + Shown.plain(name);
        if (!draft.etcd().isStacked() || VersionCheck.lacks(draft, Release::takesPatches)) {
            findings.error(where, "{address} needs a stacked etcd, and Kubernetes 1.22 or later", "listen on 0.0.0.0");
        } else if (value.equals(OwnUrls.ADDRESS) || OwnUrls.common(value).contains(OwnUrls.ADDRESS)) {
            findings.error(
                    where,
                    "{address} can only be the host of a URL with a port, and not of the first one",
                    "use a list such as http://127.0.0.1:2381,http://{address}:2381");
        } else if (draft.kubeadm().patches().entrySet().stream()
                .anyMatch(patch ->
                        patch.getKey().startsWith("etcd") && patch.getValue().contains("args"))) {
            findings.error(
                    where,
                    "kha sets this flag in the args of etcd's pod, and so does one of kubeadm.patches",
                    "move the patch's flags to etcd.extraArgs");
        }
    }

    /** A component's key in a definition. */
    public static String key(Component program) {
        return program.name().toLowerCase(Locale.ROOT).replace("_m", "M");
    }

    private static void check(String where, Map<String, ?> settings, List<Host> hosts, Findings findings) {
        settings.forEach((name, value) -> hosts.stream()
                .filter(host -> hosts.size() > 1 && has(name, value.toString(), host.address()))
                .limit(1)
                .forEach(host -> {
                    var path = where + "." + Shown.plain(name);
                    var what = "the value has the address of " + host + ", but the other hosts would get it too";
                    if (name.contains("advertise")) { // they would still start
                        findings.warning(path, what, KeyEdits.remove("it, so that each host advertises its own"));
                        return;
                    }
                    var remedy = forAll(name, value.toString(), host.address())
                            .map(all -> Remedies.of("to listen on all addresses, use " + all, Remedies.set(path, all)))
                            .orElse(Remedies.of("remove the setting", Remedies.remove(path)));
                    findings.error(path, what + ", and could not listen there", remedy);
                }));
    }
}
