package io.kha.internal.recipe.renewal;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.recipe.host.DiskSpace;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Has a renewal go around hosts that cannot store a certificate. Their failure would end the run, and keep the others from bringing the API back. */
public final class FullDisks {
    private FullDisks() {}

    /** The hosts with work and a full disk, each with the warning that postpones its work. None if the cluster cannot serve without them. */
    public static Map<Host, Diagnostic> of(List<PlannedStep> steps, Fleet fleet) {
        var cluster = fleet.cluster();
        var full = new LinkedHashMap<Host, Diagnostic>();
        for (var host : fleet.answering(cluster.hosts())) {
            DiskSpace.exhausted(fleet.seen(host))
                    .filter(_ -> steps.stream().anyMatch(step -> step.host().equals(host.name())))
                    .map(free -> Remedies.of(Remedies.manual("free space there"), ", then ", Remedy.RENEW.run())
                            .error(
                                    ErrorCode.POSTPONED,
                                    cluster.wording(),
                                    host.name(),
                                    "the certificates of " + host + " are not renewed, because its disk is full",
                                    free))
                    .ifPresent(why -> full.put(host, Diagnostics.postponed(why)));
        }
        boolean serves = Stream.of(cluster.masters(), cluster.etcdMembers())
                .filter(hosts -> hosts.stream().anyMatch(full::containsKey))
                .allMatch(hosts -> 2
                                * fleet.answering(hosts).stream()
                                        .filter(host -> !full.containsKey(host))
                                        .count()
                        > hosts.size());
        return serves ? full : Map.of();
    }
}
