package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubelets that serve with certificates of the cluster's authority, on simulated hosts whose apiservers check them. */
class ServingCertificatesTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 5);
    private static final Host MASTER = HOSTS.get(0);
    private static final Host WORKER = HOSTS.get(3);
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final String CONFIG = "/var/lib/kubelet/config.yaml";

    @TempDir
    private Path folder;

    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster signed(Cluster cluster, boolean signed) {
        return cluster.with(c -> c.pki(p -> p.kubeletServingCertificates(signed)));
    }

    private Cluster small(boolean signed) {
        return given(signed(
                Layout.STACKED.cluster(folder).with(c -> c.masters(MASTER).workers(WORKER)), signed));
    }

    private Cluster given(Cluster cluster) {
        fleet = Built.fleet(cluster, HOSTS);
        kha = Built.kha(fleet);
        return cluster;
    }

    private SimulatedHost on(Host host) {
        return fleet.host(host.name());
    }

    private String certificate(Host host) {
        return CertificateText.in(on(host).text(KubeletServing.FILE));
    }

    private void reached(Host... nodes) {
        for (var node : nodes) {
            var answer = fleet.ask("GET", "/api/v1/nodes/" + node + "/proxy/healthz", "", "");
            assertEquals("ok", answer.body());
        }
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream()
                .map(PlannedStep::id)
                .filter(id -> id.matches("(kubelet|settings)/.*"))
                .distinct()
                .toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private void isWithout(Cluster cluster) {
        for (var host : cluster.hosts()) {
            assertFalse(on(host).file(KubeletServing.FILE).exists());
            assertFalse(on(host).text(CONFIG).contains("tlsCertFile"));
            assertFalse(on(host).text(MANIFEST).contains(KubeletServing.FLAG));
            assertFalse(on(host).below("/var/lib/kha").toString().contains("unfinished"));
        }
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void kubeletsAreReachedAtEveryStopWhileTheSettingComesAndGoes() {
        var plain = given(Layout.EXTERNAL.cluster(folder));
        var cluster = signed(plain, true);
        Runnable check = () -> reached(HOSTS.toArray(Host[]::new));
        says(kha.verify(cluster).findings(), "is not set to serve", "lacks --kubelet-certificate-authority");

        var plan = kha.plan(cluster);
        assertEquals(
                List.of("kubelet/certificate", "settings/kubelet-certificate", "settings/control-plane"), ids(plan));
        Converged.stumbling(kha, fleet, plan, check);
        Converged.check(kha, cluster);
        assertEquals(5, kha.plan(cluster).executions());
        assertEquals(Set.of(WORKER.name(), WORKER.address()), Set.copyOf(LeafCheck.names(certificate(WORKER))));
        says(kha.status(cluster).toJson(), KubeletServing.FILE);

        Converged.stumbling(kha, fleet, kha.plan(plain), check);
        Converged.check(kha, plain);
        isWithout(plain);
    }

    @Test
    void aKubeletThatServesOtherwiseKeepsTheFlagAway_andTheWayBackIsOpen() {
        var plain = small(false);
        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        on(WORKER).write("/srv/own.crt", "");
        on(WORKER).write(flags, on(WORKER).text(flags).replace("\"--", "\"--tls-cert-file=/srv/own.crt --"));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(signed(plain, true)))),
                "the kubelet of " + WORKER + " answers with a certificate");
        reached(MASTER, WORKER);
        kha.apply(kha.plan(plain)).orThrow();
        says(kha.verify(plain).findings(), "--tls-cert-file was set by hand");
        on(WORKER).write(flags, on(WORKER).text(flags).replace("--tls-cert-file=/srv/own.crt ", ""));
        Converged.check(kha, plain);
        isWithout(plain);
    }

    @Test
    void nodesThatWouldGetNoCertificateAreNamed() {
        var cluster = signed(small(false), true);
        says(kha.plan(cluster.with(c -> c.workers(List.of()))).errors(), "neither masters nor workers", WORKER.name());
        says(
                kha.plan(cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81"))))
                        .errors(),
                "also changes the API endpoint");
        says(assertThrows(KhaException.class, () -> kha.joinCommand(cluster, Duration.ofHours(1))), "would have none");
        on(WORKER).moveTo("10.0.0.44");
        says(
                kha.plan(cluster.with(c -> c.workers(Host.of(WORKER.name(), "10.0.0.44"))))
                        .errors(),
                "its node has the address 10.0.0.4,");
        on(WORKER).moveTo(WORKER.address());
        fleet.crash(on(WORKER));
        says(
                kha.plan(cluster, Absent.hosts(WORKER.name())).errors(),
                "do not answer and so get no serving certificate: " + WORKER);
        Converged.to(kha, cluster.with(c -> c.workers(HOSTS.get(4)).leaving(List.of(WORKER))));
    }

    @Test
    void certificatesAreRenewedBeforeAndAfterTheirEnd() {
        var cluster = small(true);
        fleet.advance(Duration.ofDays(340));
        says(kha.verify(cluster).findings(), KubeletServing.FILE + " expires at");
        Converged.to(kha, cluster);
        fleet.advance(Duration.ofDays(100));
        reached(MASTER, WORKER);

        fleet.hosts().forEach(fleet::crash);
        fleet.advance(Duration.ofDays(400));
        fleet.hosts().forEach(fleet::boot);
        Converged.to(kha, cluster);
    }

    @Test
    void aLostFileAndALostFlagComeBack() {
        var cluster = small(true);
        on(WORKER).delete(KubeletServing.FILE);
        on(MASTER).write(MANIFEST, on(MASTER).text(MANIFEST).replaceAll(".*" + KubeletServing.FLAG + ".*\n", ""));
        says(kha.verify(cluster).findings(), "the certificate is missing", "does not check the kubelets' certificates");
        Converged.to(kha, cluster);
    }

    @Test
    void aCertificateFollowsItsHostToAnotherAddress() {
        var cluster = small(true);
        on(WORKER).moveTo("10.0.0.44");
        Converged.to(kha, cluster.with(c -> c.workers(Host.of(WORKER.name(), "10.0.0.44"))));
        assertEquals(Set.of(WORKER.name(), "10.0.0.44"), Set.copyOf(LeafCheck.names(certificate(WORKER))));

        on(WORKER).moveTo("10.0.0.45");
        on(WORKER).addAddress("10.0.0.44");
        var moved = cluster.with(c -> c.workers(Host.of(WORKER.name(), "10.0.0.45")));
        Converged.to(kha, moved);
        assertEquals(Set.of(WORKER.name(), "10.0.0.44", "10.0.0.45"), Set.copyOf(LeafCheck.names(certificate(WORKER))));
    }

    @Test
    void aCertificateHasBothFamiliesAndFollowsTheSecondAddress() {
        var six = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112").address(MASTER.name(), "fd00::1");
        var cluster = signed(Layout.STACKED.cluster(folder), true)
                .with(c -> c.masters(MASTER)
                        .workers(List.of())
                        .mastersRunPods(true)
                        .dualStack(six));
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        kha.apply(kha.plan(cluster)).orThrow();
        assertEquals(
                Set.of(MASTER.name(), MASTER.address(), "fd00::1"), Set.copyOf(LeafCheck.names(certificate(MASTER))));
        on(MASTER).addAddress("fd00::2");
        Converged.to(kha, cluster.with(c -> c.dualStack(six.address(MASTER.name(), "fd00::2"))));
        says(LeafCheck.names(certificate(MASTER)), "fd00::2");
    }

    @Test
    void aRotationReplacesThemWithoutAGap() {
        var cluster = small(true);
        var before = certificate(WORKER);
        for (var stage : Rotation.values()) {
            Converged.stumbling(
                    kha,
                    fleet,
                    kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA),
                    () -> reached(MASTER, WORKER));
            assertEquals(List.of(), ids(kha.plan(cluster)));
        }
        assertNotEquals(before, certificate(WORKER));
        Converged.check(kha, cluster);
    }

    @Tag("slow")
    @Test
    void theyOutlastNewHostsAnUpgradeAndAReset() {
        var grown = small(true).with(c -> c.masters(HOSTS.subList(0, 3)).workers(HOSTS.subList(3, 5)));
        Converged.to(kha, grown);
        var cluster = Layout.STACKED.upgraded(grown, folder, 1);
        Converged.to(kha, cluster);
        kha.apply(kha.planHostReset(cluster, WORKER.name())).orThrow();
        assertFalse(on(WORKER).file(KubeletServing.FILE).exists());
        Converged.to(kha, cluster);
    }

    @Test
    void aBackupFromBeforeTheSettingIsRestoredOntoRunningAndBareHosts() {
        var plain = small(false);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(plain, backup);
        var cluster = signed(plain, true);
        Converged.to(kha, cluster);
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        Converged.check(kha, cluster);
        says(
                fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubelet-config", "", "")
                        .body(),
                KubeletServing.FILE);

        kha.close();
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        Converged.check(kha, cluster);
    }

    @Test
    void adoptionFindsTheSetting() {
        small(true);
        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        var found = kha.adopt(MASTER);
        assertTrue(Definition.parse(Definition.toYaml(found)).pki().hasKubeletServingCertificates());
        says(kha.plan(signed(found, false)).errors(), KubeletServing.SETTING + " differs");
        assertEquals(List.of("settings/stored"), ids(Converged.to(kha, found)));
    }

    @Test
    void aClusterFromBinariesHasThemAlready() {
        var cluster = given(Layout.BINARIES.cluster(folder));
        var plan = Converged.to(kha, signed(cluster, true));
        assertTrue(plan.isEmpty(), plan::diff);
    }
}
