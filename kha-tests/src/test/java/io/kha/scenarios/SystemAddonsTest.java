package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.Kha;
import io.kha.Report;
import io.kha.Secret;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The DNS, kube-proxy and the network: verify notices when they are gone or refused, and its first remedy brings them back. */
class SystemAddonsTest {
    private static final String SYSTEM = "/api/v1/namespaces/kube-system/";
    private static final String APPS = "/apis/apps/v1/namespaces/kube-system/";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String PKI = "/etc/kubernetes/pki/";
    private static final Cluster CLUSTER = DamageSweepTest.cluster(Layout.STACKED);

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    @ParameterizedTest
    @CsvSource({
        SYSTEM + "services/kube-dns, the Service kube-system/kube-dns is missing",
        SYSTEM + "configmaps/kube-proxy, the ConfigMap kube-system/kube-proxy is missing",
        SYSTEM + "serviceaccounts/coredns, the ServiceAccount kube-system/coredns is missing",
        RBAC + "clusterroles/system:coredns, the API forbids the pods of the Deployment kube-system/coredns",
        RBAC + "clusterrolebindings/flannel, the API forbids the pods of the DaemonSet kube-flannel/kube-flannel-ds"
    })
    void aMissingObjectIsPutBack(String path, String finding) {
        assertTrue(fleet.ask("DELETE", path, "", "").found());
        follow(degraded(finding));
        assertTrue(fleet.ask("GET", path, "", "").found());
    }

    @ParameterizedTest
    @CsvSource({"deployments/coredns, DNS, dns.managed", "daemonsets/kube-proxy, kube-proxy, serviceProxy"})
    void aRemovedWorkloadIsAnError_butNoPlanInstallsIt(String path, String name, String setting) {
        fleet.ask("DELETE", APPS + path, "", "");
        var said = degraded("the cluster has no " + name).findings().toString();
        assertTrue(said.contains("kubeadm init phase addon") && said.contains(setting), said);
        assertTrue(kha.plan(CLUSTER).isUpToDate());
    }

    @Test
    void whatIsLeftOfAnAddonStaysAsItIs() {
        fleet.ask(
                "PATCH", APPS + "deployments/coredns", "application/merge-patch+json", "{\"spec\": {\"replicas\": 4}}");
        fleet.ask("DELETE", SYSTEM + "services/kube-dns", "", "");
        Converged.to(kha, CLUSTER);
        assertTrue(fleet.ask("GET", APPS + "deployments/coredns", "", "").body().contains("\"replicas\":4"));
    }

    @Test
    void aDnsThatIsNotManagedStaysAway() {
        fleet.ask("DELETE", APPS + "deployments/coredns", "", "");
        Converged.to(kha, CLUSTER.with(c -> c.dns(d -> d.managed(false))));
        assertFalse(fleet.ask("GET", APPS + "deployments/coredns", "", "").found());
    }

    @Test
    void aClusterWithoutCoreDnsIsAdoptedSo() {
        var plain = SimulatedFleet.of(CLUSTER);
        plain.buildWithKubeadm("1.35.2", CLUSTER.masters().getFirst(), List.of());
        plain.ask("DELETE", APPS + "deployments/coredns", "", "");
        try (var other = Built.kha(plain)) {
            assertFalse(other.adopt(CLUSTER.masters().getFirst()).dns().isManaged());
        }
    }

    @Test
    void aChartsCoreDnsKeepsItsOwnRoles() {
        var labels = "{\"metadata\": {\"labels\": {\"app.kubernetes.io/managed-by\": \"Helm\"}}}";
        fleet.ask("PATCH", APPS + "deployments/coredns", "application/merge-patch+json", labels);
        fleet.ask("DELETE", RBAC + "clusterroles/system:coredns", "", "");
        assertTrue(kha.plan(CLUSTER).isUpToDate());
    }

    @Test
    void podsWithTheTokensOfAFormerKeyAreNamed() {
        var key = fleet.hosts().getFirst().text(PKI + "front-proxy-ca.key");
        for (var master : CLUSTER.masters()) {
            DamageSweepTest.replace(fleet.host(master.name()), PKI + "sa.key", key);
            DamageSweepTest.replace(
                    fleet.host(master.name()),
                    PKI + "sa.pub",
                    ServiceAccountKeys.of(Secret.of(key)).publicKey());
        }
        follow(degraded("the API refuses the tokens of the pods of the DaemonSet kube-system/kube-proxy"));
    }

    @Test
    void podsWithTheTokensOfAFormerIssuerAreNamed() {
        for (var master : CLUSTER.masters()) {
            var host = fleet.host(master.name());
            var path = "/etc/kubernetes/manifests/kube-apiserver.yaml";
            var flag = "$1$2$1--service-account-issuer=https://other.example.org\n";
            DamageSweepTest.replace(
                    host,
                    path,
                    host.text(path)
                            .replaceAll(".*--service-account-issuer=.*\n", "")
                            .replaceFirst("(?m)^( +- )(kube-apiserver\n)", flag));
        }
        degraded("the API refuses the tokens of the pods of the Deployment kube-system/coredns");
    }

    @Test
    void aPendingCsrIsTheCauseOfAKubeletThatIsNotReached() {
        var node = CLUSTER.workers().getFirst().name();
        fleet.ask("POST", "/apis/certificates.k8s.io/v1/certificatesigningrequests", "application/json", """
                {"metadata": {"name": "csr-x"},
                 "spec": {"signerName": "kubernetes.io/kubelet-serving", "username": "system:node:%s"}}""".formatted(
                        node));
        try (var other = AlteredAnswers.kha(
                fleet,
                (_, read, answer) -> read instanceof Read.Api it && it.path().endsWith(node + "/proxy/healthz")
                        ? new ApiAnswer(500, "remote error: tls: internal error")
                        : answer)) {
            var said = other.verify(CLUSTER).findings().toString();
            assertTrue(said.contains("kubectl certificate approve csr-x") && !said.contains("10250"), said);
        }
    }

    @Test
    void kubeletsThatRequestTheirCertificatesGetThemFromAnApply() {
        var wanted = CLUSTER.with(c -> c.kubeadm(k -> k.kubelet(Map.of("serverTLSBootstrap", true))));
        var bare = SimulatedFleet.of(wanted);
        try (var first = Built.kha(bare)) {
            Converged.to(first, wanted);
        }
        Converged.to(kha, wanted);
        for (var host : wanted.hosts()) {
            for (var each : new SimulatedFleet[] {bare, fleet}) {
                var pem =
                        CertificateText.in(each.host(host.name()).text("/var/lib/kubelet/pki/kubelet-server-kha.pem"));
                assertTrue(LeafCheck.isLeafOf(pem, each.host(host.name()).text(PKI + "ca.crt")));
                assertTrue(LeafCheck.names(pem).contains(host.address()));
            }
        }
        fleet.advance(Duration.ofDays(340));
        assertTrue(kha.planRenewal(wanted).diff().contains("kubelet-server-kha.pem"));
    }

    @Test
    void onlyARenewalRestartsAKubeletThatWaitsForItsCertificate() {
        var wanted = CLUSTER.with(c -> c.kubeadm(k -> k.kubelet(Map.of("serverTLSBootstrap", true))));
        Converged.to(kha, wanted);
        var node = fleet.host(wanted.hosts().getLast().name());
        var current = "/var/lib/kubelet/pki/kubelet-server-current.pem";
        node.delete(current);
        assertEquals(List.of(), kha.plan(wanted).steps());
        kha.apply(kha.planRenewal(wanted)).orThrow();
        assertTrue(node.file(current).exists());
    }

    private Report degraded(String finding) {
        var report = kha.verify(CLUSTER);
        assertEquals(Health.State.DEGRADED, report.health().orElseThrow().state(), report::toString);
        assertTrue(report.findings().stream().anyMatch(it -> it.what().contains(finding)), report::toString);
        assertEquals(Health.State.DEGRADED, kha.status(CLUSTER).health().state());
        return report;
    }

    private void follow(Report report) {
        for (var finding : report.findings()) {
            for (var action : finding.remedies().getFirst().actions()) {
                if (action.id().equals("apply")) {
                    kha.apply(confirmed(kha.plan(CLUSTER))).orThrow();
                } else {
                    var words = action.arguments()
                            .get("command")
                            .split(" "); // kubectl -n NAMESPACE rollout restart KIND NAME
                    fleet.ask(
                            "PATCH",
                            "/apis/apps/v1/namespaces/" + words[2] + "/" + words[5].toLowerCase(Locale.ROOT) + "s/"
                                    + words[6],
                            "application/merge-patch+json",
                            "{\"spec\": {\"template\": {\"metadata\": {\"annotations\": {\"restartedAt\": \"now\"}}}}}");
                }
            }
        }
        Converged.check(kha, CLUSTER);
    }
}
