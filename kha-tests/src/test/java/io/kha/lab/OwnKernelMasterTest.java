package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The file of {@code kha init} on a master and a worker that both have a kernel of their own, with cgroup v2, AppArmor and swap. */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnKernelMasterTest {
    /**
     * The kernel lacks legacy iptables, which kubeadm's preflight wants. Two such hosts are so slow on two cores that leaders lose their
     * leases, and a single master needs no election.
     */
    private static final String SETTINGS = """
            mastersRunPods: true
            kubeadm:
              ignorePreflight: [SystemVerification]
              extraArgs: {controllerManager: {leader-elect: "false"}, scheduler: {leader-elect: "false"}}
            """;

    private final Lab lab = Lab.ofThisProcess();
    private final LabScript script = new LabScript();
    private final String earlier = lab.get("LAB_VERSION");
    private final String later = lab.get("KHA_LAB_UPGRADES");
    private final Newcomer user;

    OwnKernelMasterTest() throws IOException {
        user = new Newcomer(Path.of(lab.get("LAB_STATE"), "home"), earlier, later);
    }

    /** The bridge replaces flannel, which the lab cannot fetch. */
    @Test
    @Order(1)
    void isBuilt() throws IOException, InterruptedException {
        user.inits(earlier, user.site.mirrors() + SETTINGS);
        user.defines("network", "{bridge: 10.244.0.0/16}");
        user.types("kha apply");
        user.types("kha kubeconfig admin.conf");
        user.types("kha verify --deep");
        for (var host : user.hosts()) {
            assertTrue(script.ssh(host, "journalctl -g 'Adding .* swap'").contains("/dev/ubda2"), host);
            assertEquals("cri-containerd.apparmor.d (enforce)", ofDns(host, "attr/apparmor/current"));
            assertTrue(ofDns(host, "cgroup").matches("0::/kubepods.slice/.*/cri-containerd-\\w+.scope"), host);
        }
    }

    /** The API may still show the nodes as they were before the reboot, so each has to report its new boot first. */
    @Test
    @Order(2)
    void hasNothingToDoAfterAReboot() throws IOException, InterruptedException {
        script.reboot(user.hosts().toArray(String[]::new));
        for (var host : user.hosts()) {
            var boot = script.ssh(host, "cat /proc/sys/kernel/random/boot_id");
            succeedsSoon("kubectl --kubeconfig admin.conf get nodes -o yaml | grep " + boot);
            assertEquals("", script.ssh(host, "tail -n +2 /proc/swaps"));
        }
        succeedsSoon("kha verify");
        user.types("kha verify --deep");
        user.types("kha plan");
    }

    @Test
    @Order(3)
    void isUpgraded() throws IOException, InterruptedException {
        user.defines("kubernetes", later);
        user.types("kha apply");
        user.hasCluster(later);
        user.types("kha verify --deep");
    }

    private void succeedsSoon(String line) throws IOException, InterruptedException {
        user.types("for try in $(seq 20); do " + line + " && exit; sleep 20; done; exit 1");
    }

    private String ofDns(String host, String file) {
        return script.ssh(host, "cat /proc/$(pidof -s coredns)/" + file);
    }
}
