package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Programs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A kubelet that does not start: verify says why, and the next apply mends it. */
class KubeletStartsTest {
    private static final String CHECK = "kubelet/starts";

    private static Lab built(String version) {
        var lab = new Lab(Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1")
                        .workers("10.0.0.11")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))));
        lab.apply().orThrow();
        assertEquals(List.of(), lab.findings(CHECK));
        return lab;
    }

    private static void isNamedAndMended(Lab lab, String what) {
        var found = lab.findings(CHECK);
        assertEquals(1, found.size(), found::toString);
        assertTrue(found.getFirst().contains("ip-10-0-0-11: " + what), found::toString);
        assertTrue(!lab.fleet.host("ip-10-0-0-11").unit("kubelet.service").isActive());
        lab.apply().orThrow();
        lab.isDone();
        assertTrue(lab.fleet.host("ip-10-0-0-11").unit("kubelet.service").isActive());
    }

    @Test
    void becauseOfSwap() {
        var lab = built("1.36.2");
        lab.fleet.host("ip-10-0-0-11").write("/proc/swaps", "Filename\n/swapfile file 1 0 -2\n");
        isNamedAndMended(lab, "swap is on, so the kubelet does not start");
    }

    @Test
    void becauseDockerHasAnotherCgroupDriver() {
        var lab = built("1.20.2");
        lab.fleet
                .host("ip-10-0-0-11")
                .write("/etc/docker/daemon.json", "{\"exec-opts\": [\"native.cgroupdriver=cgroupfs\"]}");
        isNamedAndMended(
                lab,
                "the kubelet has the cgroup driver systemd, but docker has cgroupfs, so the kubelet does not start");
    }
}
