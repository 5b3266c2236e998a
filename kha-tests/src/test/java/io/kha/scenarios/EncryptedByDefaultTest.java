package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Oidc;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.step.StepId;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** kha's own key for Secrets, and the masters' record of defaults. Simulated apiservers do not encrypt, so these tests follow the key. */
class EncryptedByDefaultTest {
    private static final String KEY = "/etc/kubernetes/pki/kha-encryption.key";
    private static final String CONFIG = "/etc/kubernetes/pki/kha-encryption.yaml";
    private static final Secret USERS_KEY = Secret.of("dGhlIGtleSBvZiBhbGwgU2VjcmV0cyBpbiB0ZXN0cy4=");
    private static final Oidc OIDC =
            Oidc.issuer("https://login.example.org").clientId("kubernetes").groupsClaim("groups");

    private static final Cluster STACKED = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.8")
                    .masters(Host.of("m1", "10.0.0.11"), Host.of("m2", "10.0.0.12"), Host.of("m3", "10.0.0.13"))
                    .workers(Host.of("w1", "10.0.0.21"))
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .etcd(Etcd.stacked()));

    @TempDir
    Path directory;

    private static Cluster layout(String name) {
        var external = STACKED.with(c -> c.etcd(Etcd.external()).endpoint(Endpoint.vip("10.0.0.10")));
        return switch (name) {
            case "stacked" -> STACKED;
            case "external" -> external;
            case "certificatesDir" -> STACKED.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/ssl")));
            default -> external.with(c -> c.binaries(Binaries.units()).programs(Built.PROGRAMS));
        };
    }

    private static Cluster encrypting(Cluster cluster, boolean on) {
        return cluster.with(c -> c.kubeadm(k -> k.encryptSecrets(on)));
    }

    private static String flags(SimulatedFleet fleet, Cluster cluster, Host master) {
        return fleet.host(master.name())
                .text(
                        cluster.binaries().isPresent()
                                ? "/etc/systemd/system/kube-apiserver.service"
                                : "/etc/kubernetes/manifests/kube-apiserver.yaml");
    }

    private static void assertEncrypts(String key, SimulatedFleet fleet, Cluster cluster) {
        assertEquals(44, key.length());
        for (var master : cluster.masters()) {
            var host = fleet.host(master.name());
            assertTrue(flags(fleet, cluster, master).contains("--encryption-provider-config=" + CONFIG));
            assertTrue(host.text(CONFIG).contains("providers:\n  - secretbox: {keys: [{name: kha, secret: \"" + key));
            assertEquals(
                    cluster.kubeadm().certificatesDir().isPresent(),
                    flags(fleet, cluster, master).contains("\"mountPath\":\"" + CONFIG));
            assertEquals(key, host.text(KEY));
            assertEquals("0600", host.file(KEY).mode());
        }
        assertTrue(Built.kha(fleet).plan(cluster).isEmpty());
    }

    private static String key(SimulatedFleet fleet) {
        return fleet.host("m1").text(KEY);
    }

    private static void assertRefused(String words, Plan plan) {
        assertTrue(plan.errors().toString().contains(words), plan::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "external", "binaries", "certificatesDir"})
    @TakesTurns
    void aNewClusterEncryptsAndItsBackupBringsTheKeyToFreshHosts(String layout) {
        var cluster = layout(layout);
        var fleet = Built.fleet(cluster);
        var key = key(fleet);
        assertEncrypts(key, fleet, cluster);
        var kha = Built.kha(fleet);
        assertEquals(List.of(), kha.status(cluster).diagnostics());
        var backup = Backup.at(directory.resolve("backup"));
        kha.backup(cluster, backup);
        assertTrue(kha.rehearse(cluster, backup).passed());

        var fresh = SimulatedFleet.of(cluster);
        var other = Built.kha(fresh);
        var restore = other.planRestore(cluster, backup);
        assertFalse((restore.diff() + restore.toJson()).contains(key));
        other.apply(restore).orThrow();
        assertEncrypts(key, fresh, cluster);
        assertEquals(List.of(), other.status(cluster).diagnostics());
    }

    @Test
    @TakesTurns
    void theKeyOutlivesEveryFirstMasterARotationAndAnUpgrade() {
        var others = List.of(Host.of("m4", "10.0.0.14"), Host.of("m5", "10.0.0.15"), Host.of("m6", "10.0.0.16"));
        var all = STACKED.with(c -> c.addWorkers(others.toArray(Host[]::new))).hosts();
        var fleet = Built.fleet(STACKED, all);
        var key = key(fleet);
        var kha = Built.kha(fleet);
        var cluster = STACKED;
        for (int i = 0; i < others.size(); i++) {
            var old = STACKED.masters().get(i).name();
            var next = others.get(i);
            cluster = cluster.with(c -> c.replace(old, next));
            kha.apply(kha.plan(cluster)).orThrow();
            cluster = cluster.with(c -> c.forget(old));
        }
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.values())).orThrow();
        }
        cluster = cluster.with(c -> c.kubernetes("1.36.4"));
        Converged.to(kha, cluster);
        assertEncrypts(key, fleet, cluster);
        assertEquals(List.of(), kha.status(cluster).diagnostics());
        assertEquals(cluster, kha.adopt(others.getFirst()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void theLastMasterHasTheKeyForItsSnapshotAndForItsData(boolean timer) {
        var cluster = STACKED.with(c -> c.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(12)))));
        var fleet = Built.fleet(cluster);
        var key = key(fleet);
        fleet.advance(Duration.ofDays(1));
        for (var host : List.of(fleet.host("m1"), fleet.host("m2"))) {
            fleet.crash(host);
            List.of("/etc/kubernetes", "/etc/kha", "/var/lib/kha", "/var/lib/etcd", "/var/lib/kubelet")
                    .forEach(host::delete);
            fleet.boot(host);
        }
        var kha = Built.kha(fleet);
        var backup = Backup.at(directory.resolve("backup"));
        if (timer) {
            kha.copy(cluster, kha.snapshots(cluster).getFirst(), backup);
        } else {
            kha.backup(cluster, backup, "m3");
        }
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        assertEncrypts(key, fleet, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "external", "binaries", "certificatesDir"})
    @TakesTurns
    void anExistingClusterWaitsForTheEditThatItsStatusNames(String layout) {
        var cluster = layout(layout);
        var fleet = Built.withoutDefaults(cluster);
        var kha = Built.kha(fleet);
        assertTrue(kha.plan(cluster).isEmpty());
        assertEquals(List.of(), kha.verify(cluster).findings());

        var status = kha.status(cluster);
        assertTrue(
                status.toString().replaceAll("\\s+", " ").contains("set kubeadm.encryptSecrets: true"),
                status::toString);
        var advice = status.diagnostics().getLast();
        assertEquals(ErrorCode.OUTDATED_DEFAULTS, advice.code());
        var asking = Definition.parse(
                Definition.edit(Definition.toYaml(cluster), advice.remedies().getFirst()));
        Converged.to(kha, asking);
        assertEncrypts(key(fleet), fleet, asking);
        assertEquals(List.of(), kha.status(asking).diagnostics());
    }

    @Test
    void theKeyOutlivesAnAdoptionWithoutHistoryAndTheEndOfACertificatesDir() {
        var cluster = layout("certificatesDir");
        var fleet = Built.fleet(cluster);
        var key = key(fleet);
        var kha = Built.kha(fleet);
        fleet.hosts().forEach(host -> host.delete("/var/lib/kha"));
        var found = kha.adopt(cluster.masters().getFirst());
        assertEquals(List.of(), found.kubeadm().extraVolumes(Kubeadm.Component.APISERVER));
        assertEquals(Optional.of(true), found.kubeadm().encryptSecrets());

        kha.apply(kha.plan(found)).orThrow();
        assertEncrypts(key, fleet, found);
        var usual = found.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")));
        kha.apply(kha.plan(usual)).orThrow();
        assertEncrypts(key, fleet, usual);
    }

    @Test
    @TakesTurns
    void failuresWhileEncryptionIsTurnedOnMakeNoSecondKey() {
        var fleet = Built.withoutDefaults(STACKED);
        var kha = Built.kha(fleet);
        var cluster = encrypting(STACKED, true);
        var keys = new HashSet<String>();
        Converged.stumbling(
                kha,
                fleet,
                kha.plan(cluster),
                () -> fleet.hosts().stream()
                        .filter(host -> host.file(KEY).exists())
                        .forEach(host -> keys.add(host.text(KEY))));
        keys.add(key(fleet));
        assertEquals(1, keys.size());
        assertEncrypts(key(fleet), fleet, cluster);
    }

    @Test
    void anAdoptionDoesNotTakeEncryptionForGranted() {
        var master = STACKED.masters().getFirst();
        var fleet = SimulatedFleet.of(List.of(master));
        fleet.buildWithKubeadm("1.35.8", master, List.of());
        var kha = Built.kha(fleet);
        var found = kha.adopt(master);
        var asking = encrypting(found, true);
        assertRefused("kubeadm.encryptSecrets differs", kha.plan(asking));
        kha.apply(kha.plan(found)).orThrow();
        assertFalse(fleet.host("m1").file(CONFIG).exists());
        kha.apply(kha.plan(asking)).orThrow();
        assertEncrypts(key(fleet), fleet, asking);
    }

    @Test
    void aBackupFromBeforeTheDefaultsGetsNoneOfThemOnFreshHosts() {
        var backup = Backup.at(directory.resolve("backup"));
        Built.kha(Built.withoutDefaults(STACKED)).backup(STACKED, backup);
        var fresh = SimulatedFleet.of(STACKED);
        var kha = Built.kha(fresh);
        kha.apply(kha.planRestore(STACKED, backup)).orThrow();
        assertFalse(fresh.host("m1").file(CONFIG).exists());
        assertTrue(kha.plan(STACKED).isEmpty());
        assertEquals(1, kha.status(STACKED).diagnostics().size());
    }

    @Test
    @TakesTurns
    void aBackupWithAnotherKeyBringsItsOwn() {
        var fleet = Built.withoutDefaults(STACKED);
        var kha = Built.kha(fleet);
        var cluster = encrypting(STACKED, true);
        var before = Backup.at(directory.resolve("before"));
        kha.backup(STACKED, before);
        Converged.to(kha, cluster);
        var after = Backup.at(directory.resolve("after"));
        kha.backup(cluster, after);

        var fresh = SimulatedFleet.of(cluster);
        fresh.advance(Duration.ofDays(1));
        var other = Built.kha(fresh);
        other.apply(other.planRestore(cluster, before)).orThrow();
        Converged.to(other, cluster);
        assertNotEquals(key(fleet), key(fresh));
        other.apply(other.planRestore(cluster, after)).orThrow();
        assertEncrypts(key(fleet), fresh, cluster);
    }

    @Test
    void theKeyStaysForOldSnapshotsWhenEncryptionIsTurnedOffOrGetsTheUsersKey() {
        var fleet = Built.fleet(STACKED);
        var key = key(fleet);
        var kha = Built.kha(fleet);
        Converged.to(kha, encrypting(STACKED, false));
        assertTrue(fleet.host("m2").text(CONFIG).contains("providers:\n  - identity"));
        assertTrue(fleet.host("m2").text(CONFIG).contains(key));
        Converged.to(kha, STACKED);
        assertEncrypts(key, fleet, STACKED);

        Converged.to(kha, STACKED.with(c -> c.kubeadm(k -> k.encryptionKeys(USERS_KEY))));
        var config = fleet.host("m2").text(CONFIG);
        assertTrue(config.indexOf(USERS_KEY.revealText()) < config.indexOf(key));
        assertRefused("the definition has none", kha.plan(STACKED));
    }

    private static boolean says(String words, Plan plan) {
        assertEquals(List.of(), plan.errors());
        return plan.summary().replaceAll("\\s+", " ").contains(words);
    }

    @Test
    void onlyThePlansThatBeginToStoreSecretsInPlainTextSaySo() {
        var words = "Secrets will be stored in plain text";
        var plain = encrypting(STACKED, false);
        var fresh = Built.kha(SimulatedFleet.of(STACKED));
        assertTrue(says(words, fresh.plan(plain)));
        assertFalse(says(words, fresh.plan(STACKED)));

        var kha = Built.kha(Built.fleet(STACKED));
        assertTrue(says(words, kha.plan(plain)));
        Converged.to(kha, plain);
        assertFalse(says(words, kha.plan(plain)));
        assertFalse(says(words, kha.plan(STACKED)));
    }

    @Test
    @TakesTurns
    void aRotationNamesTheWayToReplaceTheKeyAndOlderBackupsOutliveIt() {
        var words = "list it in kubeadm.encryptionKeys";
        var fleet = Built.fleet(STACKED);
        var leaked = key(fleet);
        var kha = Built.kha(fleet);
        var older = Backup.at(directory.resolve("backup"));
        kha.backup(STACKED, older);
        for (var stage : Rotation.values()) {
            var plan = kha.planRotation(STACKED, stage, Rotation.Key.FRONT_PROXY_CA);
            assertEquals(stage != Rotation.ISSUE_NEW, says(words, plan), plan::summary);
            kha.apply(plan).orThrow();
        }

        var replaced = STACKED.with(c -> c.kubeadm(k -> k.encryptionKeys(USERS_KEY)));
        assertTrue(
                StepId.ENCRYPTION_REWRITTEN.isAmong(Converged.to(kha, replaced).steps()));
        assertFalse(says(words, kha.planRotation(replaced, Rotation.TRUST_BOTH, Rotation.Key.FRONT_PROXY_CA)));

        var fresh = SimulatedFleet.of(STACKED);
        fresh.advance(Duration.ofDays(1));
        var other = Built.kha(fresh);
        other.apply(other.planRestore(replaced, older)).orThrow();
        Converged.to(other, replaced);
        assertTrue(fresh.log().stream().anyMatch(it -> it.what().contains("rewrite-secrets")));
        for (var hosts : List.of(fleet, fresh)) {
            var config = hosts.host("m2").text(CONFIG);
            int first = config.indexOf(USERS_KEY.revealText());
            assertTrue(0 <= first && first < config.indexOf(leaked));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {KEY, CONFIG})
    void eitherFileBringsTheOtherBack(String lost) {
        var fleet = Built.fleet(STACKED);
        var key = key(fleet);
        fleet.hosts().forEach(host -> host.delete(lost));
        assertEquals(lost.equals(KEY), Built.kha(fleet).verify(STACKED).healthy());
        Converged.to(Built.kha(fleet), STACKED);
        assertEncrypts(key, fleet, STACKED);
    }

    @Test
    @TakesTurns
    void theSnapshotBeforeAnUpgradeIsRestoredAlthoughTheKeysFileWasMissing() {
        var fleet = Built.fleet(STACKED);
        var key = key(fleet);
        var kha = Built.kha(fleet);
        fleet.hosts().forEach(host -> host.delete(KEY));
        var upgraded = STACKED.with(c -> c.kubernetes("1.36.4"));
        Converged.to(kha, upgraded);
        var kept = kha.snapshots(upgraded).stream().filter(it -> !it.byTimer()).findFirst();
        kha.apply(kha.planRestore(STACKED, kept.orElseThrow())).orThrow();
        assertEncrypts(key, fleet, STACKED);
    }

    @Test
    void aClusterThatWasBuiltWithoutThePolicyControllerDoesNotGetItUnasked() {
        var offline = STACKED.with(c -> c.network(STACKED.network().image("registry.example.org/flannel:v0.28.11")));
        var kha = Built.kha(Built.fleet(offline));
        assertFalse(kha.plan(STACKED).diff().contains("kha-network-policies"));
        assertTrue(kha.status(STACKED).diagnostics().getLast().remedy().contains("enforcePolicies"));
    }

    @Test
    void aKeyThatIsLostOrDiffersIsNeverReplaced() {
        var fleet = Built.fleet(STACKED);
        var kha = Built.kha(fleet);
        STACKED.masters().forEach(master -> fleet.host(master.name()).write(KEY, USERS_KEY.revealText()));
        assertRefused("different keys", kha.plan(STACKED));
        fleet.hosts().forEach(host -> List.of(KEY, CONFIG).forEach(host::delete));
        assertRefused("no master that answers has the key", kha.plan(STACKED));
        assertRefused("no master that answers has the key", kha.plan(encrypting(STACKED, false)));
    }

    @Test
    void aCopyOfASnapshotDoesNotGetTheKeyOfAnotherClustersMaster() {
        var stranger = Host.of("a1", "10.0.0.9");
        var all = STACKED.with(c -> c.addWorkers(stranger)).hosts();
        var fleet = Built.fleet(STACKED, all);
        var kha = Built.kha(fleet);
        Converged.to(
                kha,
                Cluster.of(
                        "other",
                        c -> c.kubernetes("1.35.8")
                                .masters(stranger)
                                .endpoint(Endpoint.nodeProxy())
                                .network(Cni.flannel("10.244.0.0/16"))
                                .etcd(Etcd.stacked())));
        fleet.advance(Duration.ofDays(1));
        var mistaken = STACKED.with(c ->
                c.masters(stranger, STACKED.masters().get(0), STACKED.masters().get(1)));
        var backup = Backup.at(directory.resolve("backup"));
        var snapshot = kha.snapshots(STACKED).stream()
                .filter(it -> it.master().name().equals("m1"))
                .findFirst()
                .orElseThrow();
        kha.copy(mistaken, snapshot, backup);

        var fresh = SimulatedFleet.of(STACKED);
        fresh.advance(Duration.ofDays(2));
        var other = Built.kha(fresh);
        other.apply(other.planRestore(STACKED, backup)).orThrow();
        assertEncrypts(key(fleet), fresh, STACKED);
    }

    @Test
    void theFlagThatReloadsTheFileNamesNoFileOfTheUsers() {
        var fleet = Built.fleet(STACKED);
        var key = key(fleet);
        var flag = Map.of("encryption-provider-config-automatic-reload", "false");
        var cluster = STACKED.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, flag)));
        Converged.to(Built.kha(fleet), cluster);
        assertEncrypts(key, fleet, cluster);
    }

    @Test
    void aFileOfTheUsersOwnMustKeepKhasKey() {
        var fleet = Built.fleet(STACKED);
        var path = "/etc/kubernetes/pki/own.yaml";
        var cluster = STACKED.with(c ->
                c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("encryption-provider-config", path))));
        var kha = Built.kha(fleet);
        var config = fleet.host("m1").text(CONFIG);
        STACKED.masters()
                .forEach(master -> fleet.host(master.name()).write(path, config.replace("name: kha", "name: a")));
        assertRefused("could no longer decrypt", kha.plan(cluster));
        STACKED.masters().forEach(master -> fleet.host(master.name()).write(path, config));
        Converged.to(kha, cluster);
        assertRefused("would no longer read that file", kha.plan(STACKED));
    }

    @Test
    void unitsDoNotBeginToTrustGroupsWithoutAPrefixEither() {
        var cluster = layout("binaries");
        var kha = Built.kha(Built.withoutDefaults(cluster));
        assertRefused("system:masters", kha.plan(cluster.with(c -> c.kubeadm(k -> k.oidc(OIDC)))));
    }

    @Test
    @TakesTurns
    void oidcGroupsGetAPrefixUnlessAnExistingClusterKnowsThemWithout() {
        var cluster = STACKED.with(c -> c.kubeadm(k -> k.oidc(OIDC)));
        var m1 = cluster.masters().getFirst();
        var fleet = Built.fleet(STACKED);
        Converged.to(Built.kha(fleet), cluster);
        assertTrue(flags(fleet, cluster, m1).contains("--oidc-groups-prefix=oidc:"));

        var existing = Built.withoutDefaults(STACKED);
        Kha kha = Built.kha(existing);
        var refused = kha.plan(cluster);
        assertRefused("system:masters", refused);
        assertEquals(ErrorCode.UNSAFE_CHANGE, refused.diagnostics().getFirst().code());
        assertEquals(List.of(), kha.planReset(cluster).errors());
        Converged.to(kha, STACKED.with(c -> c.kubeadm(k -> k.oidc(OIDC.groupsPrefix("")))));
        assertFalse(flags(existing, cluster, m1).contains("oidc-groups-prefix"));
        assertTrue(kha.plan(cluster).isEmpty());
        assertTrue(kha.status(cluster).diagnostics().getLast().remedy().contains("groupsPrefix"));
    }
}
