package io.kha.examples;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Loss;
import java.util.List;

/** What happens to a cluster in its life. */
final class Kept {
    private Kept() {}

    /** Definitions that each follow from the given one. */
    static List<Cluster> changes(Cluster cluster) {
        // spotless:off
        var upgraded = cluster.with(c -> c.kubernetes("1.37.4").maintenance(m -> m.maxUnavailable("25%")));
        var shrunk = cluster.with(c -> c.retire("192.168.60.82"));
        var replaced = cluster.with(c -> c.replace("192.168.60.71", Host.of("192.168.60.74")));
        var updated = cluster.with(c -> c.maintenance(m -> m.hostUpdate("2026-12")));
        // spotless:on
        return List.of(upgraded, shrunk, replaced, updated);
    }

    static void upgrade(Kha kha, Cluster upgraded) {
        // tag::stages[]
        for (var stage : kha.stages(upgraded)) {
            var plan = kha.planStage(stage); // waits if the network drops
            System.out.print(plan.summary());
            kha.apply(plan.acceptingLosses(Loss.EMPTY_DIR)).orThrow(); // drains delete emptyDir data
        }
        // end::stages[]
    }

    static void reset(Kha kha, Cluster cluster) {
        var reset = kha.planHostReset(cluster, "ip-192-168-60-81");
        System.out.print(reset.diff());
        kha.apply(reset).orThrow();
        kha.apply(kha.planReset(cluster)).orThrow(); // destroys the cluster and its data
    }
}
