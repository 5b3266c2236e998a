package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.Copying;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user's step wraps one of kha's, and builds each operation anew. */
@Tag("slow")
class CopiedOperationsTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private static Kha wrapping(String id, SimulatedFleet fleet) {
        var placements = new ArrayList<>(Recipe.standard(new KubernetesApi()).placements());
        placements.replaceAll(it -> it.step().id().equals(id)
                ? new Placement(new Copying(it.step()), it.where(), it.after(), it.rolling(), it.gate())
                : it);
        assertTrue(placements.stream().anyMatch(it -> it.step() instanceof Copying), id);
        return Kha.over(fleet, o -> o.executor(Runnable::run).recipe(Recipe.of(placements)));
    }

    @Test
    void gatesRunAndThePlanTellsOfTheReboot() {
        var calls = new ArrayList<String>();
        var updated = cluster.with(c -> c.maintenance(m -> m.hostUpdate("first")
                .beforeDrain(Gate.code("before", node -> calls.add("before " + node.name())))
                .afterReturn(Gate.code("after", node -> calls.add("after " + node.name())))));
        try (var kha = wrapping("upgrade/host", Built.fleet(cluster))) {
            var plan = kha.plan(updated);
            kha.apply(plan).orThrow();
            assertEquals(List.of("before m1", "after m1", "before w1", "after w1"), calls);
            assertTrue(plan.summary().contains("reboots if needed"), plan::summary);
        }
    }

    @Test
    void aSavedPlanAllowsTheSecondTryOfKubeadm() {
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = wrapping("kubeadm/join", fleet)) {
            var saved = kha.plan(cluster).toJson();
            fleet.failAt(point -> point.host().equals("w1") && !point.phase().isEmpty(), Fault.exit(1, "interrupted"));
            assertInstanceOf(Outcome.Failed.class, kha.apply(Plan.read(cluster, saved)));
            fleet.forget();
            kha.apply(Plan.read(cluster, saved)).orThrow();
            assertTrue(fleet.log().toString().contains("Port-10250"), fleet.log()::toString);
        }
    }
}
