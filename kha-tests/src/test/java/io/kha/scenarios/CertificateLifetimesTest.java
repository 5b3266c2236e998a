package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Pki;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.pki.CertificateText;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the certificates of components and of people last. */
class CertificateLifetimesTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 5);
    private static final String BINDING =
            "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/kubeadm:cluster-admins";

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        kha.close();
    }

    private void define(String layout, String version, int masters, UnaryOperator<Pki> pki) {
        cluster = Cluster.of("prod", c -> {
            c.kubernetes(version)
                    .masters(HOSTS.subList(0, masters))
                    .workers(HOSTS.get(4))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .pki(pki);
            switch (layout) {
                case "stacked" -> c.etcd(Etcd.stacked());
                case "binaries" -> c.binaries(Binaries.units());
                case "apart" ->
                    c.etcd(Etcd.external().members(HOSTS.get(4))).pki(p -> p.kubeletServingCertificates(true));
                default -> c.etcd(Etcd.external());
            }
        });
    }

    private void build(String layout, String version, int masters, UnaryOperator<Pki> pki) {
        define(layout, version, masters, pki);
        fleet = Built.fleet(cluster, HOSTS);
        kha = Built.kha(fleet);
    }

    private void change(Consumer<Cluster.Builder> change) {
        cluster = cluster.with(change);
        Converged.to(kha, cluster);
    }

    /** Kubelets of kubeadm renew their client certificates themselves. */
    private void allExpireIn(int least, int most) {
        var now = fleet.clock().instant();
        assertEquals(
                List.of(),
                kha.certificates(cluster).stream()
                        .filter(it -> !it.file().matches(".*(ca\\.crt|kubelet-client-current\\.pem)"))
                        .filter(it -> it.end().isBefore(now.plus(Duration.ofDays(least)))
                                || it.end().isAfter(now.plus(Duration.ofDays(most))))
                        .toList());
    }

    private X509Certificate administrator() {
        var kubeconfig = kha.access(cluster).kubeconfig().revealText();
        return CertificateText.read(CertificateText.in(kubeconfig)).getFirst();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"stacked", "external", "apart", "binaries"})
    @TakesTurns
    void aClusterServesAfterFiveYearsWithoutKha(String layout) {
        build(layout, "1.35.6", 3, pki -> pki);
        for (int year = 0; year < 5; year++) {
            fleet.advance(Duration.ofDays(366));
            assertEquals(List.of(), kha.verify(cluster).findings());
        }
        Converged.check(kha, cluster);

        change(c -> c.masters(HOSTS.subList(1, 4)).leaving(HOSTS.subList(0, 1)));
        change(c -> c.kubernetes("1.36.2").leaving(List.of()));
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        kha.apply(kha.planReset(cluster)).orThrow();
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        Converged.check(kha, cluster);
        allExpireIn(1800, 3650);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "apart", "binaries"})
    @TakesTurns
    void anUpgradeRenewsAllCertificates(String layout) {
        build(layout, "1.35.6", 1, Yearly::certificates);
        fleet.advance(Duration.ofDays(300));
        change(c -> c.kubernetes("1.36.2"));
        allExpireIn(364, 365);
    }

    @ParameterizedTest
    @CsvSource({"stacked, upgrade", "external, upgrade", "binaries, upgrade", "stacked, renewal", "stacked, expiry"})
    @TakesTurns
    void yearlyCertificatesBecomeLongOnes_butNotByAnOrdinaryApply(String layout, String by) {
        build(layout, "1.35.6", 1, Yearly::certificates);
        define(layout, "1.35.6", 1, pki -> pki);
        if (by.equals("upgrade")) {
            var steps = Converged.to(kha, cluster).steps().stream()
                    .map(step -> step.id())
                    .toList();
            assertEquals(layout.equals("binaries") ? List.of() : List.of("settings/stored"), steps);
            change(c -> c.kubernetes("1.36.2"));
        } else {
            fleet.advance(Duration.ofDays(by.equals("renewal") ? 350 : 400));
            kha.apply(kha.planRenewal(cluster)).orThrow();
        }
        allExpireIn(3000, 3650);
    }

    @Test
    @TakesTurns
    void theUpgradeToTheFirstKubeadmThatCanBringsLongCertificates() {
        build("stacked", "1.30.2", 3, pki -> pki);
        allExpireIn(364, 365);
        assertFalse(cluster.warnings().toString().contains("leafValidity"));
        var longer = cluster.with(c -> c.pki(p -> p.leafValidity(Duration.ofDays(730))));
        assertTrue(longer.warnings().toString().contains("kubeadm before 1.31"));

        change(c -> c.kubernetes("1.31.1"));
        allExpireIn(3000, 3650);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "binaries"})
    @TakesTurns
    void leafValidityHoldsForJoinsAndRotations(String layout) {
        build(layout, "1.35.6", 1, pki -> pki.leafValidity(Duration.ofDays(730)));
        change(c -> c.masters(HOSTS.subList(0, 3)));
        allExpireIn(729, 730);
        fleet.advance(Duration.ofDays(100));
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.values())).orThrow();
        }
        allExpireIn(729, 730);
    }

    @Test
    void aValidityThatWasChosenInKubeadmConfigIsKept() {
        build("stacked", "1.35.6", 1, pki -> pki.leafValidity(Duration.ofDays(60)));
        fleet.hosts().forEach(host -> host.delete("/var/lib/kha"));
        var found = kha.adopt(HOSTS.getFirst());
        assertEquals(Duration.ofDays(60), found.pki().leafValidity());

        // An earlier release did not import it.
        cluster = found.with(c -> c.pki(_ -> Pki.generated()));
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(kha.plan(cluster).isUpToDate());
        fleet.advance(Duration.ofDays(50));
        kha.apply(kha.planRenewal(cluster)).orThrow();
        allExpireIn(59, 60);
    }

    @ParameterizedTest
    @CsvSource({"stacked, 1.35.6", "stacked, 1.28.2", "binaries, 1.35.6"})
    void anAdministratorGetsANewCertificateForAYear(String layout, String version) {
        build(layout, version, 1, pki -> pki);
        fleet.advance(Duration.ofDays(100));
        var certificate = administrator();
        assertEquals(
                "CN=kubernetes-admin,O=kubeadm:cluster-admins",
                certificate.getSubjectX500Principal().getName());
        var left = Duration.between(
                fleet.clock().instant(), certificate.getNotAfter().toInstant());
        assertEquals(365, left.plusHours(1).toDays());
        assertNotEquals(certificate.getSerialNumber(), administrator().getSerialNumber());
    }

    @Test
    void aClusterWithoutTheBindingStillGetsAKubeconfigThatWorks() {
        build("binaries", "1.35.6", 1, pki -> pki);
        assertTrue(fleet.ask("DELETE", BINDING, "", "").found());
        assertTrue(administrator().getSubjectX500Principal().getName().endsWith("O=system:masters"));
        Converged.to(kha, cluster);
        assertTrue(administrator().getSubjectX500Principal().getName().endsWith("O=kubeadm:cluster-admins"));
    }
}
