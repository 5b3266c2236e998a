package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.HostLocks;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ErrorCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Stops other runs that write to a cluster's hosts. */
public final class TakeOver {
    private TakeOver() {}

    /**
     * Takes over the cluster's hosts, and those leaving hosts that answer and still belong to it. Refuses hosts of other clusters.
     *
     * @return the hosts that were taken over
     */
    public static List<Host> of(Engine engine, Cluster cluster) throws InterruptedException {
        var fleet = engine.read(cluster, Where.withLeaving(cluster), _ -> Ownership.READS);
        var others = cluster.hosts().stream()
                .flatMap(host -> Ownership.refusal(host, fleet).stream())
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            throw ErrorCode.OTHER_CLUSTER.exception(others.stream()
                    .map(problem -> "\n  - " + problem)
                    .collect(Collectors.joining("", "no host was taken over:", "")));
        }
        var hosts = Where.withLeaving(cluster).stream()
                .filter(host -> !cluster.outForRepair().contains(host))
                .filter(host -> !cluster.leaving().contains(host) || Ownership.isOurs(host, fleet))
                .toList();
        var failed = new HostLocks(engine.connections(), cluster).takeOver(hosts);
        if (!failed.isEmpty()) {
            var wording = cluster.wording();
            var reasons = new ArrayList<String>();
            failed.forEach((host, why) -> reasons.add(host.name() + " (" + why.getMessage() + ")"));
            var remedy = Remedy.REACH
                    .on(failed.keySet())
                    .as("Make them reachable, then ")
                    .and(Remedy.TAKE_OVER_AGAIN);
            var what = "some hosts were not taken over: " + String.join("; ", reasons) + ". ";
            throw ErrorCodes.causedBy(
                    List.copyOf(failed.values()), what + remedy.text(wording), it -> remedy.to(it, wording));
        }
        return hosts;
    }
}
