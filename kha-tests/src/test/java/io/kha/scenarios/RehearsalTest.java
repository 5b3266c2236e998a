package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Rehearsal;
import io.kha.Secret;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rehearsals of streamed backups on simulated hosts. */
class RehearsalTest {
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(Hosts.range("10.0.0.1", 3))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
    private SimulatedFleet fleet;
    private Kha kha;

    private byte[] backedUp() {
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        return backup();
    }

    private byte[] backup() {
        var out = new ByteArrayOutputStream() {
            @Override
            public void close() {
                throw new AssertionError("the stream is the caller's");
            }
        };
        kha.backup(cluster, Backup.to(out).unencrypted());
        return out.toByteArray();
    }

    private Rehearsal rehearse(byte[] bytes) {
        return kha.rehearse(cluster, Backup.from(new ByteArrayInputStream(bytes) {
            @Override
            public void close() {
                throw new AssertionError("the stream is the caller's");
            }
        }));
    }

    private static void says(String words, Object text) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries", "apart"})
    void aGoodBackupPasses(String layout) throws InterruptedException {
        cluster = cluster.with(c -> {
            switch (layout) {
                case "init" -> InitLayout.set(c);
                case "stacked" -> c.etcd(Etcd.stacked());
                case "binaries" -> c.programs(Built.PROGRAMS).binaries(Binaries.units());
                case "apart" -> c.etcd(Etcd.external().members(Host.of("10.0.0.9")));
                default -> {}
            }
        });
        var bytes = backedUp();
        fleet.pause(Duration.ofHours(2));
        var rehearsal = rehearse(bytes);
        assertTrue(rehearsal.passed() && rehearsal.warnings().isEmpty(), rehearsal::toString);
        assertEquals(3, rehearsal.counts().get("nodes"));
        assertEquals(2, rehearsal.age().orElseThrow().toHours());
        assertTrue(kha.plan(cluster).isEmpty());
    }

    @Test
    void aBadBackupFailsWithItsCause() {
        var bytes = backedUp();
        says("cut off", rehearse(Arrays.copyOf(bytes, bytes.length / 2)).failures());
        cluster = cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("B".repeat(42) + "A="))));
        var keyless = rehearse(bytes);
        says("lacks an encryption key", keyless.failures());
        says("the definition lacks an encryption key", keyless.diagnostics());
        assertEquals(ErrorCode.BACKUP_PROBLEM, keyless.diagnostics().getFirst().code());
    }

    @Test
    void aRealDatabaseIsNotCalledDamaged(@TempDir Path folder) throws Exception {
        var file = Files.write(folder.resolve("backup.zip"), backedUp());
        try (var zip = FileSystems.newFileSystem(file);
                var out = new GZIPOutputStream(Files.newOutputStream(zip.getPath("snapshot.db.gz")))) {
            var page = new byte[4096];
            out.write(page);
            out.write(MessageDigest.getInstance("SHA-256").digest(page));
        }
        says("of a real etcd", assertThrows(KhaException.class, () -> kha.rehearse(cluster, Backup.at(file))));
        says("of a real etcd", kha.apply(kha.planRestore(cluster, Backup.at(file))));
    }

    @Test
    void aMasterWithRoomIsTaken_orEachObstacleIsNamed() {
        var bytes = backedUp();
        cluster = cluster.with(c -> c.outForRepair("ip-10-0-0-1"));
        fleet.hosts().get(1).write("/proc/meminfo", "MemAvailable: 512000 kB\n");
        assertEquals("ip-10-0-0-3", rehearse(bytes).host().orElseThrow());
        fleet.crash(fleet.hosts().get(2));
        var refusal = assertThrows(KhaException.class, () -> rehearse(bytes));
        says("  ip-10-0-0-1: it is out for repair", refusal);
        says("  ip-10-0-0-2: it has 500 MiB of memory available, and 1024", refusal);
        says("  ip-10-0-0-3: it does not answer", refusal);
    }

    @Test
    void anEmptyBackupIsNotBlamedOnThePassphrase() {
        backedUp();
        var empty = Backup.from(new ByteArrayInputStream(new byte[0])).encrypted(Secret.of("right"));
        says("is empty]", kha.rehearse(cluster, empty).failures());
        says("is empty): use another", assertThrows(KhaException.class, () -> kha.planRestore(cluster, empty)));
    }

    @Test
    void theMemoryThatIsNeededGrowsWithTheDatabase() {
        backedUp();
        for (int i = 0; i < 3; i++) { // 2 MiB
            var map = "{metadata: {name: large-" + i + "}, data: {a: " + "x".repeat(700_000) + "}}";
            fleet.ask("POST", "/api/v1/namespaces/default/configmaps", "application/json", map);
        }
        var bytes = backup();
        fleet.hosts().forEach(host -> host.write("/proc/meminfo", "MemAvailable: " + 1037 * 1024 + " kB\n"));
        says("1038 MiB are needed", assertThrows(KhaException.class, () -> rehearse(bytes)));
    }

    @Test
    void withoutRoomForWhatIsSent_itIsRefused() {
        var bytes = backedUp();
        fleet.hosts().forEach(host -> host.fillDisk());
        fleet.forget();
        says("/run has 0 MiB free, and 64 MiB", assertThrows(KhaException.class, () -> rehearse(bytes)));
        assertTrue(fleet.log().isEmpty());
    }

    @Test
    void anOwnEncryptionFileIsRefusedOnlyWithKms() {
        var path = "/etc/kubernetes/pki/encryption.yaml";
        var file = "resources: [{resources: [secrets], providers: [%s]}] # kms: later";
        cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(Hosts.range("10.0.0.1", 1))
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .kubeadm(k ->
                                k.extraArgs(Kubeadm.Component.APISERVER, Map.of("encryption-provider-config", path))));
        fleet = SimulatedFleet.of(cluster);
        kha = Built.kha(fleet);
        fleet.hosts().getFirst().write(path, file.formatted("{identity: {}}"));
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(rehearse(backup()).passed());

        fleet.hosts().getFirst().write(path, file.formatted("{'kms': {name: vault}}, {identity: {}}"));
        var bytes = backup();
        says("need a KMS plugin", assertThrows(KhaException.class, () -> rehearse(bytes)));
    }

    @Test
    void anotherClustersBackupIsRefused() {
        var bytes = backedUp();
        kha.apply(kha.planReset(cluster)).orThrow();
        says("not a master of prod", assertThrows(KhaException.class, () -> rehearse(bytes)));
        kha.apply(kha.plan(cluster)).orThrow();
        says("a different cluster", assertThrows(KhaException.class, () -> rehearse(bytes)));
    }

    @Test
    @TakesTurns
    void aStreamNeedsAKeyOrConsent() {
        backedUp();
        fleet.forget();
        var out = new ByteArrayOutputStream();
        says(".unencrypted()", assertThrows(KhaException.class, () -> kha.backup(cluster, Backup.to(out))));
        assertTrue(out.size() == 0 && fleet.log().isEmpty());
        assertTrue(kha.backup(cluster, Backup.to(out).encrypted(Secret.of("passphrase"))) > 0);
    }

    @Test
    void aStreamThatBreaksFailsTheBackup() {
        backedUp();
        var broken = Backup.to(new PipedOutputStream()).unencrypted();
        says("no complete backup", assertThrows(KhaException.class, () -> kha.backup(cluster, broken)));
        var silent = Backup.to(new PrintStream(new PipedOutputStream())).unencrypted();
        says("no complete backup", assertThrows(KhaException.class, () -> kha.backup(cluster, silent)));
    }
}
