package io.kha.internal.recipe.runtime;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.transport.Read;
import java.util.List;

/** Warns of hosts where fapolicyd is active. No refusal, because their rules may allow Kubernetes. */
public final class Fapolicyd {
    public static final Read.Unit UNIT = new Read.Unit("fapolicyd.service");

    private Fapolicyd() {}

    public static List<Diagnostic> warnings(Fleet fleet) {
        var hosts = fleet.answering(fleet.cluster().hosts()).stream()
                .filter(host -> Known.orElse(() -> fleet.seen(host).get(UNIT).isActive(), false))
                .map(Host::name)
                .toList();
        return hosts.isEmpty()
                ? List.of()
                : List.of(
                        Reported.warning(
                                        fleet,
                                        String.join(", ", hosts),
                                        "fapolicyd is active",
                                        Remedies.of("make sure that the rules in /etc/fapolicyd/rules.d allow them")
                                                .or(
                                                        "or run ",
                                                        Remedies.command(hosts, "systemctl disable --now fapolicyd")))
                                .withDetail(
                                        ". ",
                                        "It can block binaries that come from no package, such as the kubelet and the CNI plugins, with \"Operation not permitted\""));
    }
}
