package io.kha.examples;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Gate;
import io.kha.Kha;
import io.kha.MaintenanceWindow;
import io.kha.Outcome;
import io.kha.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;

/** An apply with a gate in Java, in a maintenance window. */
final class Gated {
    private Gated() {}

    static Outcome atNight(Kha kha, Cluster cluster) {
        // spotless:off
        // tag::gated[]
        var gated = cluster.with(c -> c.maintenance(m -> m.beforeDrain(Gate.code("no-alerts", node -> {
            if (Files.exists(Path.of("/run/alerts", node.name()))) {
                throw new IllegalStateException("an alert fires for " + node.name());
            }
        }))));
        // end::gated[]
        var window = MaintenanceWindow.parse("22:00-04:00", ZoneId.of("Europe/Berlin"));
        var outcome = kha.apply(kha.plan(gated), Progress.console(), Cancellation.outside(window));
        // spotless:on
        return outcome;
    }
}
