package io.kha.internal.handover;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.Kubeadm.Component.SCHEDULER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Pool;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A definition's own use of the servers' port is seen. */
class UsedPortsTest {
    private static final int PORT = Handover.PORT;
    private static final Cluster PLAIN =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.none("10.244.0.0/16")));

    static List<Consumer<Cluster.Builder>> uses() {
        return List.of(
                c -> c.workers(Host.of("w", "10.0.0.2").port(PORT)),
                c -> c.endpoint(Endpoint.vip("10.0.0.9/24").port(PORT)),
                c -> c.endpoint(Endpoint.vip("10.0.0.9/24").healthPort(PORT)),
                c -> c.endpoint(Endpoint.nodeProxy().port(PORT)),
                c -> c.etcd(Etcd.external().clientPort(PORT)),
                c -> c.etcd(Etcd.external().peerPort(PORT)),
                c -> c.etcd(Etcd.external().extraArgs(Map.of("listen-metrics-urls", "http://0.0.0.0:" + PORT))),
                c -> c.kubeadm(k -> k.bindPort(PORT)),
                c -> c.kubeadm(k -> k.extraArgs(SCHEDULER, Map.of("secure-port", "" + PORT))),
                c -> c.kubeadm(k -> k.kubelet(Map.of("readOnlyPort", PORT))),
                c -> c.kubeadm(k -> k.kubeProxy(Map.of("metricsBindAddress", "0.0.0.0:" + PORT))),
                c -> c.pools(Pool.named("a").hosts("10.0.0.2").kubelet(Map.of("readOnlyPort", PORT))));
    }

    @ParameterizedTest
    @MethodSource("uses")
    void aSettingThatNamesThePort(Consumer<Cluster.Builder> use) {
        assertTrue(UsedPorts.include(PLAIN.with(use), PORT));
    }

    @ParameterizedTest
    @CsvSource({"30000-32767, false", "80-32767, true", "10000-10221, false", "10000+222, true", "10000+221, false"})
    void theRangeOfNodePorts(String range, boolean used) {
        var cluster = PLAIN.with(c -> c.kubeadm(k -> k.extraArgs(APISERVER, Map.of("service-node-port-range", range))));
        assertEquals(used, UsedPorts.include(cluster, PORT));
    }
}
