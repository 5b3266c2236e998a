package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.render.Kubeconfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Users of the masters for whom kubectl works. */
class KubectlUsersTest {
    private final Lab lab;

    KubectlUsersTest() {
        var other = new Lab();
        lab = new Lab(other.cluster.with(c -> c.kubeadm(k -> k.kubectlUsers("root", "ops"))), other.fleet);
        lab.cluster
                .masters()
                .forEach(master ->
                        lab.fleet.host(master.name()).write("/etc/passwd", "ops:x:1000:1000::/home/ops:/bin/bash\n"));
    }

    @Test
    void aNewClusterGivesThemKubeconfigsOfTheirOwn() {
        lab.apply().orThrow();
        lab.isDone();
        for (var master : lab.cluster.masters()) {
            var host = lab.fleet.host(master.name());
            var file = host.file("/home/ops/.kube/config");
            assertEquals("0600 1000:1000", file.mode() + " " + file.owner());
            isForTheCluster(host, "/home/ops/.kube/config");
        }
        assertTrue(
                lab.fleet.host("ip-10-0-0-11").text("/root/.kube/config").isEmpty(), "workers have no administrators");
    }

    @Test
    void aFileThatOnlyRootCanReadIsRefusedBeforeAnythingIsDone() {
        lab.fleet.host("ip-10-0-0-2").write("/home/ops/.kube/config", "0600", "root:root", new byte[1]);
        var errors = lab.plan().errors();
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.getFirst().what().contains("ops cannot read or replace"), errors::toString);
    }

    @Test
    void aFileThatOthersCanReadIsWrittenAgain_withItsNamespace() {
        lab.apply().orThrow();
        var host = lab.fleet.host("ip-10-0-0-2");
        var text = host.text("/home/ops/.kube/config")
                .replaceFirst("(?m)^( +)user: (?=\\S)", "$1namespace: shop\n$1user: ");
        assertTrue(text.contains("shop"), text);
        host.write("/home/ops/.kube/config", "0644", "1000:1000", text.getBytes(StandardCharsets.UTF_8));
        lab.apply().orThrow();
        lab.isDone();
        assertEquals("0600", host.file("/home/ops/.kube/config").mode());
        assertTrue(host.text("/home/ops/.kube/config").contains("shop"));
    }

    @Test
    void anotherClustersIsFoundBeforeAnythingIsDone() {
        lab.fleet
                .host("ip-10-0-0-2")
                .write("/root/.kube/config", "server: https://10.9.9.9:6443\ncertificate-authority-data: QQ==\n");
        var errors = lab.plan().errors();
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.getFirst().what().contains("another cluster"), errors::toString);
    }

    @Test
    void aMasterThatWasResetGetsTheNewOne() {
        lab.apply().orThrow();
        var host = lab.fleet.host("ip-10-0-0-2");
        lab.fleet
                .parts()
                .runProgram(
                        host, List.of("kubeadm", "reset", "--force", "--skip-phases=remove-etcd-member"), new byte[0]);
        lab.apply().orThrow();
        isForTheCluster(host, "/root/.kube/config");
    }

    private static void isForTheCluster(SimulatedHost master, String path) {
        var client = "client-(certificate|key)-data: .*";
        var admin = master.text(Kubeconfig.ADMIN);
        assertEquals(admin.replaceAll(client, ""), master.text(path).replaceAll(client, ""));
        assertNotEquals(admin, master.text(path));
    }
}
