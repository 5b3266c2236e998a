package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The setting {@code kubeadm.timeout}. */
class SlowHostsTest extends WithSeededHosts {
    private Cluster waiting(int minutes, String version) {
        return cluster.with(c -> c.kubernetes(version).kubeadm(k -> k.timeout(Duration.ofMinutes(minutes))));
    }

    @Test
    void kubeadmWaitsLonger_andKhaLongerStill() {
        var limits = new HashMap<String, Long>();
        fleet.failAlways(
                point -> {
                    if (point.op() instanceof Op.Exec exec && exec.argv().contains("kubeadm") && exec.run() != null) {
                        limits.put(exec.run(), exec.limit().toMinutes());
                    }
                    return false;
                },
                Fault.exit(1, ""));
        given(c -> c.kubeadm(k -> k.timeout(Duration.ofMinutes(15))
                .patches(Map.of("kube-scheduler.yaml", "metadata: {labels: {patched: here}}"))));
        assertTrue(fleet.host("m1").text("/etc/kubernetes/kha-init.yaml").matches("(?s).*HealthCheck: \"?900s.*"));
        assertTrue(fleet.host("w1").text("/etc/kubernetes/kha-join.yaml").matches("(?s).*tlsBootstrap: \"?900s.*"));
        given(c -> c.kubernetes("1.36.2"));
        var upgrade = fleet.host("m1").text("/run/kha-upgrade.yaml");
        assertTrue(upgrade.matches("(?s).*apply:\\s+patches:.*upgradeManifests: \"?900s.*"), upgrade);
        assertFalse(fleet.host("w1").text("/run/kha-upgrade.yaml").contains("patches"));
        assertEquals(Map.of("kubeadm-init", 50L, "kubeadm-join", 50L, "upgrade", 65L), limits);
    }

    @Test
    void nodesThatExistStayAsTheyAre() {
        running(c -> c.kubernetes("1.30.4"));
        assertTrue(kha.plan(waiting(15, "1.30.4")).isEmpty());
    }

    @Test
    void earlierReleasesHaveSingleFields() {
        var earlier = waiting(10, "1.30.4");
        var init = KubeadmDocuments.init(earlier, m1, "systemd");
        assertTrue(init.matches("(?s).*\n  timeoutForControlPlane: \"?600s.*") && !init.contains("timeouts"), init);
        assertTrue(KubeadmDocuments.join(earlier, w1, "/d").matches("(?s).*\n  timeout: \"?600s.*"));
    }

    @Test
    void whatKubeadmCannotDoIsRefused() {
        Map.of(4, "1.35.6", 31, "1.35.6", 10, "1.12.10").forEach((minutes, version) -> {
            var said = assertThrows(RuntimeException.class, () -> waiting(minutes, version))
                    .getMessage();
            assertTrue(said.contains("kubeadm.timeout"), said);
        });
    }
}
