package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of {@code kha init} on a master and a worker that both have a kernel of their own, with cgroup v2, AppArmor and swap. */
@Tag("proof")
@Tag("kept")
class OwnKernelMasterTest {
    private final LabScript script = new LabScript();

    /** The bridge replaces flannel, which the lab cannot fetch. The kernel lacks legacy iptables, which kubeadm's preflight wants. */
    @Test
    void isBuilt(@TempDir Path home) throws IOException, InterruptedException {
        var version = Lab.ofThisProcess().get("LAB_VERSION");
        var user = new Newcomer(home, version);
        user.inits(
                version,
                user.site.mirrors() + "mastersRunPods: true\nkubeadm: {ignorePreflight: [SystemVerification]}\n");
        user.defines("network", "{bridge: 10.244.0.0/16}");
        user.types("kha apply");
        user.types("kha verify --deep");
        for (var host : user.hosts()) {
            assertTrue(script.ssh(host, "journalctl -g 'Adding .* swap'").contains("/dev/ubda2"), host);
            assertEquals("cri-containerd.apparmor.d (enforce)", ofDns(host, "attr/apparmor/current"));
            assertTrue(ofDns(host, "cgroup").matches("0::/kubepods.slice/.*/cri-containerd-\\w+.scope"), host);
        }
    }

    private String ofDns(String host, String file) {
        return script.ssh(host, "cat /proc/$(pidof -s coredns)/" + file);
    }
}
