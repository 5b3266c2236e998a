package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import org.junit.jupiter.api.Test;

class GrowTest {
    private final Cluster small = Cluster.of(
            "test",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.11")
                    .workers("10.0.0.21")
                    .network(Cni.flannel("10.244.0.0/16")));
    private final Cluster grown = small.with(c -> c.workers("10.0.0.21", "10.0.0.22"));
    private final SimulatedFleet fleet = SimulatedFleet.of(grown); // every host that will be needed

    @Test
    void anotherWorkerJoins() {
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(small)).orThrow();
            kha.apply(kha.plan(grown)).orThrow();
            assertEquals("test: no changes", kha.plan(grown).toString());
        }
    }

    @Test
    void aRunThatFailedIsTakenUpAgain() {
        fleet.failAt(point -> point.is(Op.Install.class), Fault.exit(100, "E: Could not get lock"));
        try (var kha = Kha.over(fleet)) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(small)));
            kha.apply(kha.plan(small)).orThrow();
            assertTrue(kha.plan(small).isUpToDate());
        }
    }
}
