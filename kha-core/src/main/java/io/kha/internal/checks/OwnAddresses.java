package io.kha.internal.checks;

import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.Help;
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
    /** Whether a flag or field tells a program to listen at this address, or to advertise it. */
    public static boolean has(String name, String value, String address) {
        return name.matches("(?i).*(bind-?address|listen|advertise).*|address")
                && Pattern.compile("(^|[/,\\[])" + Pattern.quote(address) + "($|[,\\]/]|(?<=\\.\\d{1,3}):)")
                        .matcher(value)
                        .find();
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
        check("kubeadm.kubelet", draft.kubeadm().kubelet(), nodes, findings);
        for (var program : Component.values()) {
            check(
                    "kubeadm.extraArgs." + key(program),
                    draft.kubeadm().extraArgs(program),
                    program == Component.KUBELET ? nodes : draft.masters(),
                    findings);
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
                        findings.warning(path, what, "remove it, so that each host advertises its own");
                        return;
                    }
                    var help = forAll(name, value.toString(), host.address())
                            .map(all -> Help.of("to listen on all addresses, use " + all, Help.set(path, all)))
                            .orElse(Help.of("remove the setting", Help.remove(path)));
                    findings.error(path, what + ", and could not listen there", help);
                }));
    }
}
