package io.kha.fleet;

import io.kha.examples.temporal.ClusterState.Phase;
import io.kha.examples.temporal.FleetWorker;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.time.Duration;

/** Builds one cluster in one process, for the class-data archive that makes the start of a worker cheaper. */
public final class TrainingRun {
    private TrainingRun() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        var name = Definitions.names(1).getFirst();
        var hosts = SimulatedFleet.of(Definitions.cluster(name));
        try (var temporal = new LocalTemporal();
                var _ = new FleetWorker(temporal.client(), _ -> hosts, Definitions::secret, Definitions.DOWNLOADS, 1)) {
            var workflows = new Workflows(temporal.client(), Duration.ofMinutes(5));
            workflows.fleet().define(Definitions.spec(name));
            workflows.await(name, Phase.WAITING);
            workflows.approve(name);
            workflows.await(name, Phase.HEALTHY);
        }
    }
}
