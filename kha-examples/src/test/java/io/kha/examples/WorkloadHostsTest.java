package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Pool;
import io.kha.Progress;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool's system and a static policy for CPUs. The lab's hosts share one kernel, so only settings of their networks change. */
@Tag("proof")
@Tag("kept")
class WorkloadHostsTest extends OnTheLab {
    private static final String WORKER = "worker-1";
    private static final String KEEPALIVE = "/proc/sys/net/ipv4/tcp_keepalive_time";
    private static final Pool POOL = Pool.named("own").hosts(WORKER);

    private String on(String command) {
        return script.ssh(WORKER, command).strip();
    }

    private void holds() {
        assertEquals("777 active", on("echo $(cat " + KEEPALIVE + ") $(systemctl is-active workload)"));
    }

    private void isUndone(String keepalive) {
        assertEquals(keepalive, on("cat " + KEEPALIVE));
        assertEquals("", on("find /etc/sysctl.d /etc/modules-load.d -name '*kha-system*'"));
    }

    @Test
    void aSystemHoldsAndIsTakenBack() {
        var found = on("cat " + KEEPALIVE);
        on(
                "printf '[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/workload.service");
        Cluster pooled = cluster.with(c -> c.pools(POOL.system(s -> s.debianPackages("socat")
                .services("workload")
                .modules("br_netfilter")
                .sysctl(Map.of("net.ipv4.tcp_keepalive_time", "777", "net.ipv4.ip_local_port_range", "33000 60000")))));
        become(pooled);
        holds();
        script.reboot(WORKER);
        clean(pooled, "the host is back", Duration.ofMinutes(3));
        holds();

        on("echo 778 >" + KEEPALIVE);
        var findings = kha.verify(pooled).findings().toString();
        assertTrue(findings.contains("tcp_keepalive_time is 778, not 777"), findings);
        become(cluster);
        isUndone(found);

        become(pooled);
        kha.apply(kha.resetHosts(pooled, WORKER), Progress.console()).orThrow();
        isUndone(found);
        become(cluster);
    }

    @Test
    void aRunningNodeGetsPinnedCpusAndLosesThem() {
        var policy = "grep -o '\"policyName\":\"[a-z]*' /var/lib/kubelet/cpu_manager_state";
        become(cluster.with(
                c -> c.pools(POOL.kubelet(Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0")))));
        assertEquals("\"policyName\":\"static", on(policy));
        become(cluster);
        assertEquals("\"policyName\":\"none", on(policy));
    }
}
