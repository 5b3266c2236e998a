package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.Leader;
import io.kha.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A cluster without kubeadm on bare hosts, of any release; each test goes on from the one before. */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FromBinariesTest extends OnTheLab {
    private final Cluster units = lab.fromBinaries();

    @Test
    @Order(1)
    void aControllerThatIsKilledThreeTimesLosesNothing() throws IOException {
        giveNameServers();
Dying.in(units, "master-2", "pki/scheduler.crt", 0);
        Dying.in(units, "master-1", "restart kube-apiserver", 2);
        Dying.in(units, "worker-1", "restart kubelet", 0);
        become(units);
        assertEquals(units.hosts().size(), kha.plan(units).executions());
        var pod = persistently("-n", "kube-system", "get", "pods", "-o", "jsonpath={.items[0].metadata.name}");
        persistently("-n", "kube-system", "logs", pod); // from the apiserver to a kubelet
    }

    @Test
    @Order(2)
    void oneFlagRestartsOneProgram() {
        var unknown = kha.plan(with("no-such-flag", "1")).errors().toString();
        assertTrue(unknown.contains("unknown flag: --no-such-flag"), unknown);
        var others = "systemctl show -p MainPID kha-etcd kube-apiserver kube-scheduler kubelet kube-proxy";
        var before = script.ssh("master-2", others);
        var changed = lab.version().atLeast(1, 14) ? with("secure-port", "10252") : with("concurrent-gc-syncs", "30");
        var plan = kha.plan(changed);
        System.out.print(plan.diff());
        assertEquals(3, plan.steps().size());
        become(changed);
        assertEquals(before, script.ssh("master-2", others));
    }

    private Cluster with(String flag, String value) {
        return units.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.CONTROLLER_MANAGER, Map.of(flag, value))));
    }

    @Test
    @Order(3)
    void anotherControllerManagerLeadsWhenOneAndTwoAreStopped() {
        for (int stopped = 0; stopped < 2; stopped++) {
            var before = leader();
            script.ssh(before.host().orElseThrow(), "systemctl stop kube-controller-manager");
            eventually(
                    "another leads",
                    Duration.ofMinutes(1),
                    () -> leader().host()
                                    .filter(host -> !before.hosts().contains(host))
                                    .isPresent()
                            ? ""
                            : "still " + before);
            assertEquals(before.changes().orElseThrow() + 1, leader().changes().orElseThrow());
        }
        System.out.println(kha.status(units));
become(units.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("max-pods", "50")))));
    }

    private Leader leader() {
        return kha.status(units).leader(Leader.CONTROLLER_MANAGER);
    }

    @Test
    @Order(4)
    void aPersonHasTheRightsOfTheirGroups() throws IOException {
        var file = Files.write(
                        file("ada.conf"),
                        kha.access(units, "ada", Duration.ofHours(8), "staff", "readers")
                                .kubeconfig()
                                .reveal())
                .toString();
        assertTrue(kubectl("--kubeconfig", file, "get", "pods").out().contains("User \"ada\" cannot list"));
        persistently("create", "clusterrolebinding", "readers", "--clusterrole=view", "--group=readers");
        eventually(
                "the group's rights hold",
                Duration.ofSeconds(20),
                () -> kubectl("--kubeconfig", file, "get", "pods").ok() ? "" : "refused");
    }

    @Test
    @Order(5)
    void afterAResetAnOutsideAuthoritySigns(@TempDir Path folder) {
        kha.apply(kha.resetCluster(units), Progress.console()).orThrow();
        units.hosts().forEach(host -> isBare(host.name()));
        var outside = OutsideAuthority.in(folder);
        var text = "a 'b' \"c\" \\ $HOME ${d} `e` %n #";
        var small = with("cluster-name", text)
                .with(c -> c.masters(units.masters().get(0))
                        .binaries(units.binaries().orElseThrow().ecdsa().environmentFiles()));
        outside.sign(kha.requests(outside.of(small)), 90);
        outside.wrongFilesAreRefused(kha, small);
        become(outside.of(small));
        assertTrue(kha.certificates(small).stream()
                .allMatch(certificate -> certificate.issuer().contains("outside")));
        assertEquals("", script.ssh("master-1", "find /etc/kubernetes -name '*ca.key'"));
        assertEquals(
                "--cluster-name=" + text,
                script.ssh("master-1", "tr '\\0' '\\n' </proc/$(pgrep kube-controller)/cmdline | grep cluster-name"));
    }
}
