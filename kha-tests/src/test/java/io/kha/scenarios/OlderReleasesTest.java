package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kubernetes before 1.15, where releases have other documents, flags, API groups and ways to join. */
class OlderReleasesTest {

    @ParameterizedTest
    @ValueSource(strings = {"1.7.0", "1.10.13", "1.12.10", "1.14.10"})
    void bareHostsBecomeAHealthyCluster(String version) {
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters(List.of(
                                Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3")))
                        .workers(Host.of("w1", "10.0.0.11"))
                        .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .kubeadm(k -> k.kubeProxy(Map.of("conntrack", Map.of("maxPerCore", 0))))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var plan = kha.plan(cluster);
            assertEquals(List.of(), plan.problems());
            kha.apply(plan).orThrow();
            assertEquals(List.of(), kha.verify(cluster).findings());
            var second = kha.plan(cluster);
            assertTrue(second.isEmpty(), second::diff);
            var admin = kha.access(cluster).kubeconfig().revealText();
            assertTrue(admin.contains("server: https://10.0.0.80:8443\n"), admin);
            var worker = fleet.host("w1").text("/etc/kubernetes/kubelet.conf");
            assertTrue(worker.contains("https://10.0.0.80:8443"), worker);
        }
    }
}
