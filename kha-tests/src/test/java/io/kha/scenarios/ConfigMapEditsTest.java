package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Kha;
import io.kha.Kubeadm.Component;
import io.kha.Loss;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.base.Json;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Edits of kubeadm's ConfigMaps are kept, or listed as losses. */
class ConfigMapEditsTest {
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.8")
                    .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
                    .workers("10.0.0.21")
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .etcd(Etcd.stacked()));
    private static final Cluster MOVED = CLUSTER.with(c -> c.endpoint(Endpoint.vip("10.0.0.10")));
    private static final Cluster METRICS = proxy(Map.of("metricsBindAddress", "0.0.0.0:10249"));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster proxy(Map<String, Object> fields) {
        return CLUSTER.with(c -> c.kubeadm(k -> k.kubeProxy(fields)));
    }

    private String text(String map, String key) {
        return Json.read(fleet.ask("GET", MAPS + map, "", "").body())
                .at("/data/" + key)
                .asString();
    }

    private void edit(String map, String key, Consumer<ObjectNode> change) {
        var document = Json.read(text(map, key));
        change.accept(document);
        var patch = Json.object();
        patch.putObject("data").put(key, Json.yaml(document));
        assertTrue(fleet.ask("PATCH", MAPS + map, "application/merge-patch+json", patch.toString())
                .found());
    }

    private void setStrictArp() {
        edit("kube-proxy", "config.conf", it -> it.withObject("/ipvs").put("strictARP", true));
    }

    private boolean hasStrictArp() {
        return Json.read(text("kube-proxy", "config.conf"))
                .at("/ipvs/strictARP")
                .asBoolean(false);
    }

    private void applyWithoutLoss(Cluster cluster) {
        var plan = kha.plan(cluster);
        assertEquals(List.of(), plan.destroys());
        kha.apply(plan).orThrow();
    }

    private static List<String> lost(Plan plan) {
        plan.destroys().forEach(loss -> assertEquals(Loss.CHANGE_BY_HAND, loss.kind()));
        return plan.destroys().stream().map(Loss::name).distinct().toList();
    }

    @Test
    void aNewEndpointChangesOnlyTheAddress() {
        setStrictArp();
        var fields = text("kube-proxy", "config.conf");
        var address = text("kube-proxy", "kubeconfig.conf");
        applyWithoutLoss(MOVED);
        assertEquals(fields, text("kube-proxy", "config.conf"));
        assertNotEquals(address, text("kube-proxy", "kubeconfig.conf"));
    }

    @Test
    @TakesTurns
    void anEditOfKubeProxySurvivesOtherFieldsAndAnUpgrade() {
        setStrictArp();
        applyWithoutLoss(METRICS);
        assertTrue(text("kube-proxy", "config.conf").contains("metricsBindAddress"));
        applyWithoutLoss(CLUSTER);
        assertFalse(text("kube-proxy", "config.conf").contains("metricsBindAddress"));
        applyWithoutLoss(CLUSTER.with(c -> c.kubernetes("1.36.4")));
        assertTrue(hasStrictArp());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void aChangeThatIsCalledOffLeavesOnlyTheEdit(boolean endpoint) {
        setStrictArp();
        fleet.failAt(
                point -> point.op() instanceof Op.WriteFile file && file.path().endsWith("settings/kube-proxy"),
                Fault.exit(1, "stop here"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(endpoint ? MOVED : METRICS)));
        applyWithoutLoss(endpoint ? MOVED : CLUSTER);
        assertTrue(hasStrictArp());
        assertFalse(text("kube-proxy", "config.conf").contains("metricsBindAddress"));
    }

    @Test
    void anEditOfKubeProxyIsLostOnlyToTheSameField() {
        setStrictArp();
        assertEquals(List.of(), lost(kha.plan(proxy(Map.of("ipvs", Map.of("strictARP", true))))));
        assertEquals(
                List.of("the ConfigMap kube-proxy (ipvs/strictARP)"),
                lost(kha.plan(proxy(Map.of("ipvs", Map.of("strictARP", false))))));
    }

    @Test
    void anEditDuringTheApplyStopsIt() {
        var plan = kha.plan(METRICS.with(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "2")))));
        var outcome = kha.apply(plan, Meanwhile.afterTheFirstChange(this::setStrictArp));
        assertInstanceOf(Outcome.Failed.class, outcome);
        assertTrue(hasStrictArp());
    }

    @Test
    void anEditOfKubeProxyIsImported() {
        setStrictArp();
        assertEquals(
                Map.of("ipvs", Map.of("strictARP", true)),
                kha.adoptEdits(CLUSTER).kubeadm().kubeProxy());
    }

    @Test
    void aFlagThatOnlyKubeadmConfigHasIsALoss() {
        edit(
                "kubeadm-config",
                "ClusterConfiguration",
                it -> it.withArray("/apiServer/extraArgs")
                        .addObject()
                        .put("name", "max-requests-inflight")
                        .put("value", "800"));
        var changed = CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
        assertEquals(List.of("the ConfigMap kubeadm-config (--max-requests-inflight)"), lost(kha.plan(changed)));
        applyWithoutLoss(changed.with(
                c -> c.kubeadm(k -> k.extraArgs(Component.APISERVER, Map.of("max-requests-inflight", "800")))));
        applyWithoutLoss(CLUSTER);
    }

    @Test
    void aFieldThatOnlyKubeletConfigHasIsALoss() {
        edit("kubelet-config", "kubelet", it -> it.put("podPidsLimit", 4321));
        var changed = CLUSTER.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50))));
        assertEquals(List.of("the ConfigMap kubelet-config (podPidsLimit)"), lost(kha.plan(changed)));
    }

    @Test
    void aSanThatOnlyKubeadmConfigHasIsALoss() {
        edit(
                "kubeadm-config",
                "ClusterConfiguration",
                it -> it.withArray("/apiServer/certSANs").add("api.example.org"));
        var changed = CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
        assertEquals(List.of("the ConfigMap kubeadm-config (the SAN api.example.org)"), lost(kha.plan(changed)));
        applyWithoutLoss(changed.with(c -> c.kubeadm(k -> k.certSans("api.example.org"))));
        applyWithoutLoss(CLUSTER);
    }

    @Test
    void anEditedKubeconfigSurvivesANewEndpoint_andIsALossToNewFields() {
        edit(
                "kube-proxy",
                "kubeconfig.conf",
                it -> it.withObject("/clusters/0/cluster").put("tls-server-name", "kubernetes"));
        assertEquals(List.of("the ConfigMap kube-proxy (kubeconfig.conf)"), lost(kha.plan(METRICS)));
        applyWithoutLoss(MOVED);
        assertTrue(text("kube-proxy", "kubeconfig.conf").contains("tls-server-name"));
    }

    private static List<String> rewritten(Plan restore) {
        return restore.destroys().stream()
                .filter(loss -> loss.kind().equals(Loss.BACKUP_EDITS))
                .map(loss -> loss.name().replace("kube-system/ConfigMap/", ""))
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void aRestoreKeepsTheEditsOfItsBackup(@TempDir Path directory) {
        var changed = METRICS.with(c ->
                c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50)).extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
        applyWithoutLoss(changed);
        fleet.advance(Duration.ofDays(2));
        setStrictArp();
        edit("kubelet-config", "kubelet", it -> it.put("podPidsLimit", 4321));
        edit(
                "kubeadm-config",
                "ClusterConfiguration",
                it -> it.withArray("/apiServer/certSANs").add("api.example.org"));
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(changed, backup);

        var restore = kha.planRestore(changed, backup);
        assertEquals(List.of(), rewritten(restore));
        kha.apply(restore).orThrow();
        assertTrue(kha.plan(changed).isUpToDate());
        assertTrue(hasStrictArp());
        assertTrue(text("kubelet-config", "kubelet").contains("podPidsLimit"));
        assertTrue(text("kubeadm-config", "ClusterConfiguration").contains("api.example.org"));
    }

    @Test
    void aRestoreWritesTheSettingsThatChangedSinceItsBackup(@TempDir Path directory) {
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(CLUSTER, backup);
        applyWithoutLoss(METRICS);
        var restore = kha.planRestore(METRICS, backup);
        assertEquals(List.of("kube-proxy"), rewritten(restore));
        kha.apply(restore).orThrow();
        assertTrue(text("kube-proxy", "config.conf").contains("metricsBindAddress"));
        assertEquals(List.of("kube-proxy"), rewritten(kha.planUndoRestore(METRICS)));
    }

    @Test
    @TakesTurns
    void theApplyThatFinishesARestoreNamesWhatItRewrites_andNeedsNoConsent(@TempDir Path directory) {
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(CLUSTER, backup);
        var changed = METRICS.with(c ->
                c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50)).extraArgs(Component.SCHEDULER, Map.of("v", "2"))));
        applyWithoutLoss(changed);
        var all = List.of("kube-proxy", "kubeadm-config", "kubelet-config");
        var restore = kha.planRestore(changed, backup);
        assertEquals(all, rewritten(restore));
        fleet.failAt(
                point -> point.op() instanceof Op.Exec exec && exec.argv().contains("restore-config"),
                Fault.exit(1, "interrupted"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(restore));

        var finishing = Plan.read(changed, kha.plan(changed).toJson());
        assertEquals(all, rewritten(finishing));
        assertEquals(List.of(), finishing.destroysBeyond());
        kha.apply(finishing).orThrow();
        assertTrue(kha.plan(changed).isUpToDate());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreOnNewHostsKeepsKubeProxyUnlessItsFieldsChange(boolean changes, @TempDir Path directory) {
        setStrictArp();
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(CLUSTER, backup);

        var moved = (changes ? METRICS : CLUSTER).with(c -> c.endpoint(Endpoint.vip("10.0.0.10")));
        var fresh = SimulatedFleet.of(moved);
        try (var other = Built.kha(fresh)) {
            var restore = other.planRestore(moved, backup);
            assertEquals(changes, rewritten(restore).contains("kube-proxy"));
            assertTrue(rewritten(restore).containsAll(List.of("kubeadm-config", "kubelet-config")));
            assertEquals(List.of(), restore.destroysBeyond());
            other.apply(restore).orThrow();
        }
        var restored = fresh.ask("GET", MAPS + "kube-proxy", "", "").body();
        assertTrue(restored.contains(changes ? "metricsBindAddress" : "strictARP"), restored);
        assertTrue(restored.contains("https://10.0.0.10:"), restored);
    }
}
