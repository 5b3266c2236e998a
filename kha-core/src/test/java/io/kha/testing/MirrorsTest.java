package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.PlannedOp;
import io.kha.Programs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mirrors of registries, with containerd and with Docker. */
class MirrorsTest {
    private static Cluster cluster(String version) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .workers("10.0.0.11")
                        .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    private static Cluster mirrored(Cluster cluster) {
        return cluster.with(c -> c.images(i -> i.mirror("docker.io", "https://mirror.example.org")));
    }

    private static long count(Lab lab, String op) {
        var plan = lab.plan();
        assertEquals(List.of(), plan.problems());
        return plan.steps().stream()
                .flatMap(step -> step.ops().stream())
                .map(PlannedOp::what)
                .filter(op::equals)
                .count();
    }

    @ParameterizedTest
    @CsvSource({"1.36.2, systemd: restart containerd.service", "1.20.2, run systemctl reload docker.service"})
    void newHostsStartWithThemAndRunningOnesAreTold(String version, String telling) {
        var fresh = new Lab(mirrored(cluster(version)));
        assertEquals(0, count(fresh, telling));
        fresh.apply().orThrow();
        fresh.isDone();

        var before = new Lab(cluster(version));
        before.apply().orThrow();
        var after = new Lab(mirrored(before.cluster), before.fleet);
        assertEquals(4, count(after, telling));
        after.apply().orThrow();
        after.isDone();
        assertTrue(before.plan().isEmpty(), "mirrors that the definition no longer names stay");
    }
}
