package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kha.transport.Transport;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Code that calls kha, and its tests: simulated hosts for kha, and mocks for the code's other collaborators. */
class DeployerTest {
    private final Cluster cluster = Cluster.of(
            "test",
            c -> c.kubernetes("1.37.4")
                    .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
                    .endpoint(Endpoint.vip("10.0.0.10"))
                    .network(Cni.flannel("10.244.0.0/16")));
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster);

    // tag::deployer[]
    interface Approver {
        boolean approves(Plan plan);
    }

    interface Notifier {
        void failedOn(String host);
    }

    record Deployer(Transport transport, Approver approver, Notifier notifier) {
        void deploy(Cluster cluster) {
            try (var kha = Kha.over(transport)) {
                var plan = kha.plan(cluster).orThrow();
                if (approver.approves(plan)
                        && kha.apply(plan.acceptingAllLosses(cluster.name())) instanceof Outcome.Failed failed) {
                    notifier.failedOn(failed.failure().host());
                }
            }
        }
    }
    // end::deployer[]

    // tag::mocks[]
    private final Approver approver = mock(Approver.class);
    private final Notifier notifier = mock(Notifier.class);
    private final Deployer deployer = new Deployer(fleet, approver, notifier);

    @Test
    void aRejectedPlanChangesNothing() {
        when(approver.approves(any())).thenReturn(false);

        deployer.deploy(cluster);

        assertEquals(List.of(), fleet.log());
        verifyNoInteractions(notifier);
    }

    @Test
    void aFailedHostIsReported() {
        when(approver.approves(any())).thenReturn(true);
        fleet.failAt(point -> point.host().equals("ip-10-0-0-12") && point.is(Op.Install.class), Fault.diskFull());

        deployer.deploy(cluster);

        verify(notifier).failedOn("ip-10-0-0-12");
    }
    // end::mocks[]
}
