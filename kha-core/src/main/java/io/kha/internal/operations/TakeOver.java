package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.HostLocks;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.remedy.Remedy;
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
        var fleet = engine.read(cluster, Where.withLeaving(cluster), host -> Ownership.READS);
        var others = cluster.hosts().stream()
                .flatMap(host -> Ownership.refusal(host, fleet).stream())
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            throw new KhaException(others.stream()
                    .map(problem -> "\n  - " + problem)
                    .collect(Collectors.joining("", "no host was taken over:", "")));
        }
        var hosts = Where.withLeaving(cluster).stream()
                .filter(host -> !cluster.outForRepair().contains(host))
                .filter(host -> !cluster.leaving().contains(host) || Ownership.isOurs(host, fleet))
                .toList();
        var failed = new HostLocks(engine.connections()).takeOver(hosts);
        if (!failed.isEmpty()) {
            throw new KhaException("some hosts were not taken over: " + String.join("; ", failed)
                    + ": make them reachable, then " + Remedy.TAKE_OVER_AGAIN.in(cluster));
        }
        return hosts;
    }
}
