package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Etcd;
import io.kha.Outcome;
import io.kha.Rotation;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.Files;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A power cut leaves files of kubeadm and the kubelet empty or full of zero bytes, and one more apply heals that. */
class HalfWrittenFilesTest extends WithSeededHosts {
    private static final String VIP = "/etc/kubernetes/manifests/kube-vip.yaml";

    private static List<String> damaged(SimulatedHost host) {
        return Stream.of("/etc/kubernetes", "/var/lib/kubelet")
                .flatMap(folder -> host.below(folder).stream())
                .filter(path -> host.file(path).isFile() && Files.isTorn(host.text(path)))
                .toList();
    }

    private void powerCut(String name, String phase) {
        fleet.failAt(p -> p.host().equals(name) && p.phase().equals(phase), Fault.of(Fault.Kind.CRASH_BEFORE));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(cluster))));
        fleet.hosts().forEach(fleet::crash);
        fleet.hosts().forEach(fleet::boot);
        assertFalse(damaged(fleet.host(name)).isEmpty());
    }

    /** kubeadm renews etcd's certificates, the first files that a power cut can tear, only if the manifest changes. */
    private void defineAnUpgrade() {
        var etcd = "/etc/kubernetes/manifests/etcd.yaml";
        if (cluster.etcd().isStacked()) {
            fleet.host("m1").write(etcd, fleet.host("m1").text(etcd) + "\n");
        }
        cluster = cluster.with(c -> c.kubernetes("1.36.2"));
    }

    private void oneApplyHeals() {
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
        fleet.hosts().forEach(host -> assertEquals(List.of(), damaged(host)));
        assertTrue(kha.plan(cluster).isEmpty());
        kha.verify(cluster).orThrow();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({
        "false, m1, init/wait-control-plane",
        "true, m1, init/addon",
        "true, m1, init/control-plane",
        "false, m2, join/kubelet-start",
        "false, m2, join/control-plane-join",
        "true, m2, join/control-plane-join",
        "false, w1, join/kubelet-bootstrap",
        "false, w1, join/control-plane-join"
    })
    @TakesTurns
    void inABringUp(boolean stacked, String host, String phase) {
        cluster = cluster.with(c -> c.masters(m1, m2, m3));
        cluster = stacked ? cluster.with(c -> c.etcd(Etcd.stacked())) : cluster;
        powerCut(host, phase);
        var authority = fleet.host("m1").text("/etc/kubernetes/pki/ca.key");
        oneApplyHeals();
        assertEquals(authority, fleet.host("m1").text("/etc/kubernetes/pki/ca.key"));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({"false, upgrade/upload-config", "true, upgrade/upload-config", "true, upgrade/kube-controller-manager"})
    @TakesTurns
    void inAnUpgradeOfTheOnlyMaster(boolean stacked, String phase) {
        running(c -> c.etcd(stacked ? Etcd.stacked() : cluster.etcd()));
        defineAnUpgrade();
        powerCut("m1", phase);
        oneApplyHeals();
    }

    /** Leaves the files as a power cut in a script that has its copy does. */
    private void lose(String... paths) {
        var host = fleet.host("m1");
        for (var path : paths) {
            host.write("/var/lib/kha/before-kubeadm" + path, host.text(path));
            host.write(path, "\0".repeat(100));
        }
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(
            strings = {
                "manifests/kube-apiserver.yaml manifests/etcd.yaml admin.conf",
                "manifests/kube-apiserver.yaml",
                "manifests/kube-scheduler.yaml",
                "admin.conf",
                "kubelet.conf"
            })
    @TakesTurns
    void whateverAnUpgradeHasLost(String files) {
        running(c -> c.etcd(Etcd.stacked()));
        cluster = cluster.with(c -> c.kubernetes("1.36.2"));
        interrupt(kha.plan(cluster), "script upgrade:");
        lose(Stream.of(files.split(" ", -1)).map("/etc/kubernetes/"::concat).toArray(String[]::new));
        oneApplyHeals();
    }

    @Test
    void whatWasRemovedAfterAFailedUpgradeStaysAway() {
        running(c -> c.etcd(Etcd.stacked()));
        var host = fleet.host("m1");
        var removed = List.of("/etc/kubernetes/cloud.conf", VIP, "/etc/kubernetes/manifests/kube-scheduler.yaml");
        removed.subList(0, 2).forEach(path -> host.write(path, "# the user's\n"));
        cluster = cluster.with(c -> c.kubernetes("1.36.2"));
        fleet.failAt(p -> p.phase().equals("upgrade/kube-controller-manager"), Fault.exit(1, "failed"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(cluster)));
        removed.forEach(path ->
                assertTrue(host.file("/var/lib/kha/before-kubeadm" + path).exists(), path));
        removed.forEach(host::delete);
        assertEquals(List.of(), mending());
    }

    @Test
    void aManifestThatACutUpgradeHadMovedComesBack() {
        running(c -> c.etcd(Etcd.stacked()));
        fleet.host("m1").write(VIP, "# the user's\n");
        defineAnUpgrade();
        powerCut("m1", "upgrade/kube-controller-manager");
        Stream.of(VIP, "/etc/kubernetes/manifests/kube-scheduler.yaml").forEach(fleet.host("m1")::delete);
        var planned = mending().toString();
        assertTrue(planned.contains("kube-scheduler.yaml") && !planned.contains(VIP), planned);
    }

    private List<String> mending() {
        return kha.plan(cluster).steps().stream()
                .filter(step -> step.id().equals("node/files"))
                .flatMap(step -> step.ops().stream())
                .map(op -> op.what())
                .toList();
    }

    @Test
    void inARotation() {
        running(_ -> {});
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA))
                .orThrow();
        interrupt(kha.planRotation(cluster, Rotation.ISSUE_NEW), "script rotate-control-plane");
        lose("/etc/kubernetes/admin.conf", "/etc/kubernetes/pki/apiserver.crt", "/etc/kubernetes/pki/apiserver.key");
        kha.apply(kha.planRotation(cluster, Rotation.ISSUE_NEW)).orThrow();
        assertEquals(List.of(), damaged(fleet.host("m1")));
    }

    @Test
    void aRotationDoesNotBeginWithTheCopyOfOtherWork() {
        running(_ -> {});
        fleet.host("m1").write("/var/lib/kha/before-kubeadm" + VIP, "# removed since\n");
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA))
                .orThrow();
        assertFalse(fleet.host("m1").file(VIP).exists());
        assertEquals(List.of(), fleet.host("m1").below("/var/lib/kha/before-kubeadm"));
    }

    @Test
    void theKubeletsOwnFiles() {
        running(_ -> {});
        var host = fleet.host("w1");
        host.write("/var/lib/kubelet/pki/kubelet.key", "a key\n");
        Stream.of("cpu_manager_state", "pki/kubelet.crt", "pki/kubelet-client-current.pem")
                .forEach(name -> host.write("/var/lib/kubelet/" + name, ""));
        oneApplyHeals();
        assertFalse(host.file("/var/lib/kubelet/pki/kubelet.key").exists());
    }

    @Test
    void thePlanNamesTheFiles() {
        running(_ -> {});
        fleet.host("w1").write("/var/lib/kubelet/cpu_manager_state", "");
        fleet.host("w1").write("/var/lib/cni/results/kha-1f-eth0", "");
        var reasons = kha.plan(cluster).steps().stream()
                .filter(step -> step.id().equals("node/files"))
                .map(step -> step.reason())
                .toList();
        assertEquals(
                List.of("files are half written, as after a power cut: "
                        + "/var/lib/cni/results/kha-1f-eth0, /var/lib/kubelet/cpu_manager_state"),
                reasons);
    }

    @Test
    void aKeyWithoutItsCertificateGoes_andAnAuthorityNever() {
        fleet.failAt(p -> p.phase().equals("init/control-plane"), Fault.exit(1, "killed"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(cluster)));
        fleet.host("m1").delete("/etc/kubernetes/pki/apiserver.crt");
        fleet.host("m1").write("/etc/kubernetes/pki/front-proxy-ca.crt", "");
        assertEquals(
                List.of("remove /etc/kubernetes/pki/apiserver.key", "remove /etc/kubernetes/pki/apiserver.crt"),
                mending());
    }
}
