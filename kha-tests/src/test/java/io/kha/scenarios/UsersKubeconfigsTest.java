package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.recipe.certificates.PersonalKubeconfig;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.simulation.base.Json;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kubeconfigs of {@code kubectlUsers} last a year, are not in {@code system:masters}, and keep their users' edits. */
class UsersKubeconfigsTest {
    private static final String FILE = "/root/.kube/config";
    private static final String CA = "/etc/kubernetes/pki/ca.crt";

    private static final String OTHER_CLUSTER = """
            clusters:
              - name: other
                cluster:
                  certificate-authority-data: WA==
                  server: https://other.example.org
            """;

    private static final String OTHER_USER = """
            users:
              - name: other
                user:
                  client-certificate-data: WQ==
                  client-key-data: Wg==
            """;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private SimulatedHost master;
    private Kha kha;

    private void build(String layout) {
        cluster = Cluster.of("prod", c -> {
            c.kubernetes(layout.equals("old kubeadm") ? "1.28.2" : "1.35.6")
                    .masters("10.0.0.1")
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .kubeadm(k -> k.kubectlUsers("root"));
            if (layout.equals("binaries")) {
                c.binaries(Binaries.units());
            } else {
                c.etcd(Etcd.stacked());
            }
        });
        fleet = Built.fleet(cluster);
        master = fleet.host(cluster.masters().getFirst().name());
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void write(String text) {
        master.write(FILE, "0600", "0:0", text.getBytes(UTF_8));
    }

    private static String edited(String kubeconfig) {
        return "# mine\n" + kubeconfig.replace("clusters:\n", OTHER_CLUSTER).replace("users:\n", OTHER_USER);
    }

    private void isEdited() {
        var text = master.text(FILE);
        assertTrue(text.startsWith("# mine\n") && text.contains(OTHER_CLUSTER) && text.contains(OTHER_USER));
    }

    private void isNewAndPersonal() {
        var text = master.text(FILE).replace(OTHER_USER, "").replace(OTHER_CLUSTER, "");
        var pem = CertificateText.in(text);
        var certificate = CertificateText.read(pem).getFirst();
        assertEquals(
                "CN=kubernetes-admin,O=kubeadm:cluster-admins",
                certificate.getSubjectX500Principal().getName());
        var left = Duration.between(
                fleet.clock().instant(), certificate.getNotAfter().toInstant());
        assertEquals(365, left.plusHours(13).toDays());
        var key = text.replaceFirst("(?s).*client-key-data: (\\S+).*", "$1");
        assertTrue(LeafCheck.isFor(pem, Secret.of(Base64.getDecoder().decode(key))));
        assertTrue(LeafCheck.isLeafOf(pem, master.text(CA)));
        assertEquals(Optional.of(master.text(CA)), Kubeconfig.authority(Secret.of(text)));
    }

    private static void changesOnlyKubeconfigs(Plan plan) {
        assertEquals(
                List.of("kubeadm/kubectl-users"),
                plan.steps().stream().map(PlannedStep::id).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "old kubeadm", "binaries"})
    void aNewClusterIssuesOne_andAnApplyReplacesACopyOfAdminConf(String layout) {
        build(layout);
        isNewAndPersonal();

        write(edited(master.text(Kubeconfig.ADMIN)));
        assertTrue(kha.planRenewal(cluster).isUpToDate());
        changesOnlyKubeconfigs(Converged.to(kha, cluster));
        isNewAndPersonal();
        isEdited();
    }

    @ParameterizedTest
    @ValueSource(strings = {"renewal", "apply after the end", "upgrade"})
    void itIsRenewedWithItsEdits(String by) {
        build("kubeadm");
        write(edited(master.text(FILE)));
        fleet.advance(Duration.ofDays(300));
        assertTrue(kha.plan(cluster).isUpToDate());
        if (by.equals("upgrade")) {
            Converged.to(kha, cluster.with(c -> c.kubernetes("1.36.2")));
        } else {
            fleet.advance(Duration.ofDays(by.equals("renewal") ? 40 : 100));
            var plan = by.equals("renewal") ? kha.planRenewal(cluster) : kha.plan(cluster);
            changesOnlyKubeconfigs(plan);
            kha.apply(plan).orThrow();
            Converged.check(kha, cluster);
        }
        isNewAndPersonal();
        isEdited();
    }

    /** The entries of a cluster with the same CA, whose administrator has the certificate that admin.conf has now. */
    private Map<String, String> staging() {
        var admin = Json.read(master.text(Kubeconfig.ADMIN));
        return Map.of(
                "clusters:\n",
                """
                  - name: staging
                    cluster:
                      certificate-authority-data: %s
                      server: https://staging.example.org
                """.formatted(admin.at("/clusters/0/cluster/certificate-authority-data")
                        .asString()),
                "users:\n",
                """
                  - name: staging
                    user:
                      client-certificate-data: %s
                      client-key-data: Wg==
                """.formatted(admin.at("/users/0/user/client-certificate-data").asString()),
                "contexts:\n",
                "  - {name: staging, context: {cluster: staging, user: staging}}\n");
    }

    @Test
    void aClusterWithTheSameCaKeepsItsEntries() {
        build("kubeadm");
        var staging = staging();
        staging.forEach((list, entry) -> write(master.text(FILE).replace(list, list + entry)));
        assertTrue(kha.plan(cluster).isUpToDate());

        fleet.advance(Duration.ofDays(340));
        changesOnlyKubeconfigs(Converged.to(kha, cluster));
        for (var entry : staging.values()) {
            assertTrue(master.text(FILE).contains(entry), entry);
            write(master.text(FILE).replace(entry, ""));
        }
        isNewAndPersonal();
    }

    @Test
    void aFileOfAnotherClusterWithTheSameCaIsRefused() {
        build("kubeadm");
        var file = new StringBuilder();
        staging().forEach((list, entry) -> file.append(list).append(entry));
        write(file.toString());
        var errors = kha.plan(cluster).errors().toString();
        assertTrue(errors.contains("kubeconfig of another cluster"), errors);
    }

    @Test
    void itFollowsTheEndpoint() {
        build("kubeadm");
        write("# mine\n" + master.text(FILE));
        Converged.to(kha, cluster.with(c -> c.endpoint(Endpoint.vip("10.0.0.81"))));
        assertTrue(master.text(FILE).startsWith("# mine\n") && master.text(FILE).contains("https://10.0.0.81:"));
    }

    @Test
    void aLinkIsLeftAlone() {
        build("kubeadm");
        master.delete(FILE);
        master.link(FILE, Kubeconfig.ADMIN);
        assertTrue(kha.plan(cluster).isUpToDate());

        master.delete(FILE);
        master.delete("/root/.kube");
        master.link("/root/.kube", "/etc/kubernetes");
        assertTrue(kha.plan(cluster).isUpToDate());
    }

    @Test
    void aCopyStaysUntilItsSuccessorHasRights() {
        build("binaries");
        assertTrue(
                fleet.ask("DELETE", PersonalKubeconfig.binding(cluster), "", "").found());
        write(master.text(Kubeconfig.ADMIN));
        kha.apply(kha.plan(cluster)).orThrow();
        assertEquals(master.text(Kubeconfig.ADMIN), master.text(FILE));

        changesOnlyKubeconfigs(Converged.to(kha, cluster));
        isNewAndPersonal();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "binaries"})
    void itFollowsEachStageOfARotation(String layout) {
        build(layout);
        write(edited(master.text(FILE)));
        var old = master.text(CA);
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA)).orThrow();
            isNewAndPersonal();
            isEdited();
            var pem = CertificateText.in(master.text(FILE));
            assertEquals(stage == Rotation.TRUST_BOTH, LeafCheck.isLeafOf(pem, old));
        }
        Converged.check(kha, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "binaries"})
    void anOrdinaryUsersFileFollowsARenewalAndARotation(String layout) {
        build(layout);
        var file = "/home/ops/.kube/config";
        master.write("/etc/passwd", "ops:x:1000:1000::/home/ops:/usr/sbin/nologin\n");
        cluster = cluster.with(c -> c.kubeadm(k -> k.kubectlUsers("root", "ops")));
        changesOnlyKubeconfigs(Converged.to(kha, cluster));
        var first = edited(master.text(file));
        master.write(file, "0600", "1000:1000", first.getBytes(UTF_8));

        fleet.advance(Duration.ofDays(340));
        kha.apply(Plan.read(cluster, kha.planRenewal(cluster).toJson())).orThrow();
        assertNotEquals(first, master.text(file));
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.CLUSTER_CA)).orThrow();
        }
        Converged.check(kha, cluster);
        assertTrue(master.text(file).contains(OTHER_CLUSTER));
        assertTrue(LeafCheck.isLeafOf(CertificateText.in(master.text(file).replace(OTHER_USER, "")), master.text(CA)));
        assertEquals("1000:1000", master.file(file).owner());
    }

    @Test
    void theStatusShowsTheFirstCertificateThatSomebodyMustRenew() {
        build("kubeadm");
        var status = kha.status(cluster).toString();
        assertTrue(status.contains(FILE), status);

        var withoutUsers = cluster.with(c -> c.kubeadm(k -> k.kubectlUsers(new String[0])));
        assertTrue(kha.certificates(withoutUsers).getFirst().file().endsWith("kubelet-client-current.pem"));
        status = kha.status(withoutUsers).toString();
        assertFalse(status.contains("kubelet-client-current.pem"), status);
        assertTrue(status.contains("more expire later or are renewed by their kubelets"), status);
    }
}
