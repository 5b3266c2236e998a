package io.kha.internal.checks;

import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the flags and fields which go to several hosts suit all of them, and the placeholder for a host's own address. */
public final class OwnAddresses implements Check {
    /** The value that listens on any host. Empty where a program also tells others that address. */
    public static Optional<String> forAll(String name, String value, Host host) {
        var address = host.address();
        var any = address.contains(":") ? "::" : "0.0.0.0";
        // A second listener on the same port, as on loopback, could not bind beside it.
        return Stream.of(value.split(",", -1))
                .filter(part -> Judgement.listener(name, part, List.of(host)).isPresent()
                        && !name.matches(".*(advertise|client-urls|peer-urls).*"))
                .map(part -> part.replace(address, any))
                .findFirst();
    }

    @Override
    public void check(Draft draft, Findings findings) {
        var nodes = Lists.concat(draft.masters(), draft.workers());
        check(Judgement.ETCD, "etcd.extraArgs", draft.etcd().extraArgs(), draft.etcdMembers(), draft, findings);
        draft.etcd().extraArgs().forEach((name, value) -> ownUrls(name, value, draft, findings));
        check(Judgement.KUBELET, "kubeadm.kubelet", draft.kubeadm().kubelet(), nodes, draft, findings);
        for (var program : Component.values()) {
            check(
                    key(program),
                    "kubeadm.extraArgs." + key(program),
                    draft.kubeadm().extraArgs(program),
                    program == Component.KUBELET ? nodes : draft.masters(),
                    draft,
                    findings);
            draft.kubeadm().extraArgs(program).forEach((name, value) -> bind(program, name, value, draft, findings));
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

    /** Only what cannot start is an error, because definitions that earlier releases accepted must still open. */
    private static void check(
            String program, String where, Map<String, ?> settings, List<Host> hosts, Draft draft, Findings findings) {
        settings.forEach((name, value) -> {
            var path = where + "." + Shown.plain(name);
            var judgement =
                    Judgement.of(program, name, value, hosts, draft.etcd().isStacked());
            boolean unfit = switch (judgement.kind()) {
                case OF_ONE_HOST -> hosts.size() > 1;
                case LOWERS_AVAILABILITY ->
                    hosts.size() > 1 && !(draft.binaries() != null && name.equals("leader-elect"));
                case LOWERS_SECURITY -> draft.hardening() == null; // which names the benchmark's rule instead
                case FINE, NEEDS_PREPARATION, OF_TODAYS_HOSTS -> false;
                case CONTROLLED, DANGEROUS -> false; // errors of EtcdCheck
            };
            if (!unfit) {
                return;
            }
            var owner = Judgement.listener(name, value.toString(), hosts);
            if (owner.isEmpty() || name.contains("advertise")) { // the others would still start
                findings.warning(path, judgement.why(), KeyEdits.remove("the setting"));
                return;
            }
            var remedy = forAll(name, value.toString(), owner.get())
                    .map(all -> Remedies.of("to listen on all addresses, use " + all, Remedies.set(path, all)))
                    .orElse(Remedies.of("remove the setting", Remedies.remove(path)));
            findings.error(path, judgement.why() + ", and could not listen there", remedy);
        });
    }
}
