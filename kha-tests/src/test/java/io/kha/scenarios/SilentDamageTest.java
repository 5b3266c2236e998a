package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Health;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage under which every node and pod stays Ready. verify has to name its cause. */
class SilentDamageTest {
    private static final String WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    private static final String MERGE = "application/merge-patch+json";

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    @BeforeEach
    void build(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("cni"));
        for (var name : "kubeadm kubelet kubectl cni/bridge cni/host-local cni/loopback cni/portmap".split(" ")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n# 1.36.2\n");
        }
        cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(Hosts.range("10.0.0.1", 1))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.folder(folder)));
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        kha.apply(kha.plan(cluster)).orThrow();
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void isDegradedBy(String cause) {
        var report = kha.verify(cluster);
        assertEquals(Health.State.DEGRADED, report.health().orElseThrow().state(), report::toString);
        assertTrue(report.rootCause().orElseThrow().what().contains(cause), report::toString);
    }

    private void isHealthy() {
        var report = kha.verify(cluster);
        assertTrue(report.healthy(), report::toString);
    }

    @Test
    void anApplyPutsBackACniPlugin() {
        fleet.hosts().getFirst().delete("/opt/cni/bin/host-local");
        isDegradedBy("the CNI plugin host-local is missing");
        kha.apply(kha.plan(cluster)).orThrow();
        isHealthy();
    }

    @Test
    void aWebhookWithoutItsServiceCountsWhereItGuardsANamespace() {
        var webhook = """
                {"metadata": {"name": "policy-engine"}, "webhooks": [{"name": "pods.example.org", "failurePolicy": "%s",
                 "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}},
                 "clientConfig": {"service": {"namespace": "policy", "name": "engine"}},
                 "rules": [{"apiGroups": [""], "operations": ["CREATE"], "resources": ["pods"]}]}]}
                """;
        fleet.ask("POST", WEBHOOKS, "application/json", webhook.formatted("Fail"));
        isHealthy();
        fleet.ask("POST", "/api/v1/namespaces", "application/json", "{\"metadata\": {\"name\": \"shop\"}}");
        isDegradedBy(
                "ValidatingWebhookConfiguration policy-engine: failed to call webhook: service \"engine\" not found");
        fleet.ask("PATCH", WEBHOOKS + "/policy-engine", MERGE, webhook.formatted("Ignore"));
        isHealthy();
    }

    @Test
    void theDryRunStoresNoPod() {
        fleet.ask("POST", WEBHOOKS, "application/json", """
                {"metadata": {"name": "outside"}, "webhooks": [{"name": "pods.example.org", "clientConfig": {"url": "https://example.org"},
                 "rules": [{"apiGroups": ["*"], "operations": ["*"], "resources": ["*"]}]}]}
                """);
        isHealthy();
        assertFalse(fleet.ask("GET", "/api/v1/pods", "", "").body().contains("kha-dry-run"));
    }

    @Test
    void aSecondManifestIsAFailure() {
        var master = fleet.hosts().getFirst();
        var manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
        master.write(manifest + ".bak", master.text(manifest));
        isDegradedBy(manifest + ".bak also defines the static pod kube-scheduler");
    }

    @Test
    void aDnsServiceThatSelectsNoPodIsTheOnlyFinding() {
        var service = "/api/v1/namespaces/kube-system/services/kube-dns";
        fleet.ask("PATCH", service, MERGE, "{\"spec\": {\"selector\": {\"k8s-app\": \"coredns\"}}}");
        isDegradedBy("the Service kube-system/kube-dns has no endpoints");
        assertEquals(
                List.of("dns/lookup"),
                kha.verify(cluster).findings().stream()
                        .filter(it -> it.isError())
                        .map(it -> it.check())
                        .toList());
    }
}
