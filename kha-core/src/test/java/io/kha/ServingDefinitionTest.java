package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kubeadm.Component;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The definition of serving certificates for kubelets. */
class ServingDefinitionTest {
    private static final Cluster SIGNED = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.3")
                    .masters("10.0.0.1")
                    .workers(Host.of("w1", "10.0.0.2"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.present())
                    .pki(p -> p.kubeletServingCertificates(true).renewBefore(Duration.ofDays(20))));

    private static List<String> refused(Consumer<Cluster.Builder> change) {
        return assertThrows(InvalidClusterException.class, () -> SIGNED.with(change)).problems().stream()
                .filter(Diagnostic::isError)
                .map(Diagnostic::where)
                .toList();
    }

    @Test
    @TakesTurns
    void aMetricsServerThatCannotTrustTheKubeletsIsWarnedOf() {
        var chart = Chart.of("metrics", "https://charts.example.org", "metrics-server", "3.13.1");
        var pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: m}, spec: {containers: [{image: r/metrics-server:v1, args: [%s]}]}}";
        var unsigned = SIGNED.with(c -> c.pki(p -> p.kubeletServingCertificates(false)));
        assertTrue(warnsOf(chart, unsigned));
        assertTrue(warnsOf(Chart.of("metrics", "oci://example.org/charts/metrics-server", "3.13.1"), unsigned));
        assertTrue(warnsOf(Manifests.of("metrics", pod.formatted("")), unsigned));

        assertFalse(warnsOf(chart.values("args: [--kubelet-insecure-tls]"), unsigned));
        assertFalse(warnsOf(Manifests.of("metrics", pod.formatted("--kubelet-insecure-tls")), unsigned));
        assertFalse(
                warnsOf(Chart.of("metrics", "https://charts.example.org", "kube-state-metrics", "1.0.0"), unsigned));
        assertFalse(warnsOf(chart, SIGNED));
        assertFalse(warnsOf(chart, unsigned.with(c -> c.hardening(Hardening.cis()))));
        assertFalse(warnsOf(chart, unsigned.with(c -> c.binaries(Binaries.units()))));
        assertFalse(warnsOf(chart, unsigned.with(c -> c.kubeadm(k -> k.kubelet(Map.of("serverTLSBootstrap", true))))));
    }

    private static boolean warnsOf(Addon addon, Cluster base) {
        var cluster = base.with(c -> c.addons(Addons.of(addon).helm(Path.of("/bin/sh"))));
        try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
            return kha.plan(cluster).problems().toString().contains(KubeletServing.SETTING);
        }
    }

    @Test
    void itIsWrittenAndReadAgain() {
        assertEquals(SIGNED, Definition.parse(Definition.toYaml(SIGNED)));
        assertNotEquals(SIGNED, SIGNED.with(c -> c.pki(p -> p.kubeletServingCertificates(false))));
    }

    @Test
    void allThatWouldReplaceTheCertificatesIsRefusedAtOnce() {
        assertEquals(
                List.of(
                        "kubeadm.extraArgs.apiserver.kubelet-certificate-authority",
                        "kubeadm.kubelet.serverTLSBootstrap",
                        "kubeadm.extraArgs.kubelet.tls-cert-file",
                        "pools[0].kubelet.tlsPrivateKeyFile",
                        "pools[0].kubeletArgs.node-ip"),
                refused(c -> c.kubeadm(k -> k.extraArgs(Component.APISERVER, Map.of(KubeletServing.FLAG, "/a"))
                                .extraArgs(
                                        Component.KUBELET,
                                        Map.of("tls-cert-file", "/b", "rotate-server-certificates", "false"))
                                .kubelet(Map.of("serverTLSBootstrap", true)))
                        .pools(Pool.masters()
                                .kubelet(Map.of("tlsPrivateKeyFile", "/c"))
                                .kubeletArgs(Map.of("node-ip", "::")))));
    }

    @Test
    void theApiserverFindsTheAuthorityInTheFolderThatItsPodSees() {
        var cluster = SIGNED.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/ssl")));
        var flags = KubeadmDocuments.flags(cluster, cluster.masters().getFirst(), Component.APISERVER);
        assertEquals("/etc/kubernetes/ssl/ca.crt", flags.get(KubeletServing.FLAG));
    }

    @Test
    void aKubeadmThatCannotChangeSettingsIsRefused() {
        assertEquals(List.of(KubeletServing.SETTING), refused(c -> c.kubernetes("1.14.10")));
    }

    @Test
    void aCertificateIsForBothFamiliesAndForTheAddressOfAFlag() {
        var cluster = SIGNED.with(c -> c.dualStack(DualStack.of("fd00:10:244::/56", "fd00:10:96::/112")
                .address("ip-10-0-0-1", "fd00::1")
                .address("w1", "fd00::2")));
        var worker = cluster.host("w1");
        assertEquals(List.of("10.0.0.2", "fd00::2", "w1"), KubeletServing.names(cluster, worker));
        var flagged = SIGNED.with(c -> c.pools(Pool.named("a").hosts("w1").kubeletArgs(Map.of("node-ip", "10.1.0.2"))));
        assertEquals(List.of("10.0.0.2", "10.1.0.2", "w1"), KubeletServing.names(flagged, worker));
    }
}
