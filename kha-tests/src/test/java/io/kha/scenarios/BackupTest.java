package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Fix;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.Sample;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups and restores on simulated hosts. */
class BackupTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private static final String KEYS = "/etc/kubernetes/pki/encryption.yaml";

    private static final String KEYS_TEXT = "kind: EncryptionConfiguration # the Secrets' keys";

    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("encryption-provider-config", KEYS)))
                    .kubernetes("1.36.2")
                    .masters(Hosts.range("10.0.0.1", 3))
                    .workers("10.0.0.11")
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private SimulatedFleet fleet;
    private Kha kha;

    @TempDir
    Path folder;

    private void bareHosts() {
        fleet = SimulatedFleet.of(cluster.with(
                c -> c.workers(Stream.concat(cluster.workers().stream(), Stream.of(Host.of("10.0.0.4")))
                        .toList())));
        kha = Kha.over(fleet, o -> o.executor(Runnable::run));
    }

    /** A cluster with one object from before its backup, and one from after. */
    private Backup backedUp() {
        bareHosts();
        cluster.masters().forEach(master -> fleet.host(master.name()).write(KEYS, KEYS_TEXT));
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
        create("before");
        var backup = Backup.at(folder.resolve("prod.zip"));
        kha.backup(cluster, backup);
        create("after");
        return backup;
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void create(String name) {
        fleet.ask("POST", MAPS, "application/json", "{metadata: {name: " + name + "}}");
        fleet.advance(Duration.ofSeconds(1));
    }

    private int status(String name) {
        return fleet.ask("GET", MAPS + "/" + name, "", "").status();
    }

    private void isRestored() {
        assertEquals(List.of(200, 404), List.of(status("before"), status("after")));
        var again = kha.plan(cluster);
        assertTrue(again.isEmpty() && again.problems().isEmpty(), again::diff);
        // Simulated pods leave a node as soon as its kubelet stops, so both DNS pods may end on one.
        assertEquals(
                List.of(),
                kha.verify(cluster).findings().stream()
                        .filter(finding -> !finding.what().startsWith("all DNS pods"))
                        .toList());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "containers", "binaries"})
    @TakesTurns
    void aClusterGoesBackInPlaceAndOntoOtherHosts(String kind) throws IOException {
        for (var name : "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl".split(" ")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n");
        }
        cluster = kind.equals("binaries")
                ? cluster.with(c -> c.programs(Programs.folder(folder)).binaries(Binaries.units()))
                : cluster.with(c -> c.kubernetes(kind.equals("containers") ? "1.20.2" : "1.36.2"));
        cluster = InitLayout.inCase(kind, cluster);
        var backup = backedUp();
        var plan = kha.planRestore(cluster, backup);
        assertTrue(plan.summary().contains("reverts every change"), plan::summary);
        kha.apply(plan).orThrow();
        isRestored();
        create("after");
        kha.apply(confirmed(Plan.read(cluster, plan.toJson()))).orThrow();
        assertEquals(200, status("after"), "a plan restores once");

        cluster.masters().forEach(master -> fleet.host(master.name()).delete("/var/lib/etcd"));
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        isRestored();
        assertTrue(kha.apply(plan).toString().contains("a later restore has begun"));

        close();
        cluster = cluster.with(c -> c.masters(Hosts.range("10.1.0.1", 3))
                .workers(Host.of("ip-10-0-0-11", "10.1.0.11"))
                .endpoint(kind.equals("init") ? cluster.endpoint() : Endpoint.vip("10.1.0.80")));
        bareHosts();
        var moved = kha.planRestore(cluster, backup);
        assertFalse(moved.toJson().contains("PRIVATE KEY") || moved.toJson().contains("Secrets' keys"));
        kha.apply(moved).orThrow();
        assertEquals(KEYS_TEXT, fleet.hosts().get(1).text(KEYS));
        isRestored();
    }

    @Test
    void aBackupWhoseKeyWasDroppedIsRefused_unlessItIsDeclaredUnencrypted() {
        var _ = backedUp();
        var backup = Backup.at(folder.resolve("dropped"));
        var _ = backup.encrypted(Secret.of("right"));
        fails("write backup = backup.encrypted(key)", () -> kha.backup(cluster, backup));
        assertFalse(Files.exists(backup.file()));
        assertTrue(kha.backup(cluster, backup.unencrypted()) > 0);
    }

    @Test
    void theKeysOfSecretsAreFoundThroughTheirVolume() {
        cluster = cluster.with(c -> c.kubeadm(k -> k.extraArgs(
                        Kubeadm.Component.APISERVER, Map.of("encryption-provider-config", "/keys/encryption.yaml"))
                .extraVolumes(
                        Kubeadm.Component.APISERVER,
                        List.of(new Kubeadm.Volume("/etc/kubernetes/pki/", "/keys", true)))));
        var backup = backedUp();
        fleet.hosts().getFirst().delete(KEYS);
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        assertEquals(KEYS_TEXT, fleet.hosts().getFirst().text(KEYS));
    }

    @Test
    void aRestoreIsRefusedWhileAMasterLacksAFileThatAFlagNames() {
        var backup = backedUp();
        var flags = Map.of("encryption-provider-config", KEYS, "oidc-ca-file", "/etc/kubernetes/pki/oidc-ca.crt");
        cluster = cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, flags)));
        bareHosts();
        assertEquals(
                Collections.nCopies(
                        3,
                        "kube-apiserver's flag oidc-ca-file names /etc/kubernetes/pki/oidc-ca.crt, but the host has no such file"),
                kha.planRestore(cluster, backup).errors().stream()
                        .map(Diagnostic::what)
                        .toList(),
                "the backup brings the keys");
    }

    @Test
    void noEditRemovesTheFlagOfTheKeysBecauseAHostLacksTheirFile() {
        bareHosts();
        var removal = kha.plan(cluster).errors().getFirst().remedies().getLast();
        assertEquals("or remove the flag from the definition", removal.text());
        assertEquals(
                List.of(Fix.Action.MANUAL),
                removal.actions().stream().map(Fix.Action::kind).toList());
    }

    @Test
    void aBareHostTakesThePlaceOfALostMaster() {
        var backup = backedUp();
        fleet.crash(fleet.hosts().getFirst());
        assertTrue(kha.planRestore(cluster, backup).errors().toString().contains("a clean host in its place"));
        cluster = cluster.with(c -> c.masters(Hosts.range("10.0.0.2", 3)));
        var plan = kha.planRestore(cluster, backup);
        assertTrue(plan.summary().matches("(?s).*peers 10.0.0.1\\b.*switch them off.*"), plan::summary);
        kha.apply(plan).orThrow();
        isRestored();
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aRestoreGoesOnAfterTheControllerDiedAndAHostRebooted() {
        var backup = backedUp();
        var refused = 0;
        int stride = Sample.stride(7);
        for (int last = 1 + Sample.offset(stride); ; last += stride) {
            var left = new AtomicInteger(last);
            var controller = new Effects[1];
            controller[0] = new Effects(fleet, moment -> {
                if (moment.done() && left.decrementAndGet() == 0) {
                    throw controller[0].die();
                }
            });
            try (var dying = Kha.over(controller[0], o -> o.executor(Runnable::run))) {
                dying.apply(dying.planRestore(cluster, backup)).orThrow();
                assertTrue(refused > 0, "other plans are refused from the first stop to the last swap");
                return;
            } catch (Effects.Died _) {
                fleet.crash(fleet.hosts().get(last % 3));
                fleet.boot(fleet.hosts().get(last % 3));
                refused += kha.plan(cluster).errors().toString().contains("a restore was started") ? 1 : 0;
                assertDoesNotThrow(
                        () -> {
                            kha.apply(kha.planRestore(cluster, backup)).orThrow();
                            isRestored();
                        },
                        "after effect " + last);
                create("after");
            }
        }
    }

    private static void fails(String words, Executable call) {
        var said = assertThrows(KhaException.class, call).getMessage();
        assertTrue(said.contains(words), said);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void whatDoesNotFitIsRefused() throws IOException {
        var plain = backedUp();
        fails("overwrites no backup", () -> kha.backup(cluster, plain));
        assertTrue(kha.planRestore(cluster.with(c -> c.kubernetes("1.36.3")), plain)
                .errors()
                .toString()
                .contains("kubernetes (1.36.2 -> 1.36.3)"));
        var secret = Backup.at(folder.resolve("secret")).encrypted(Secret.of("right"));
        kha.backup(cluster, secret);
        assertFalse(Files.readString(secret.file(), StandardCharsets.ISO_8859_1).contains("PRIVATE KEY"));
        fails("is encrypted", () -> kha.planRestore(cluster, Backup.at(secret.file())));
        fails("check the passphrase", () -> kha.planRestore(cluster, secret.encrypted(Secret.of("wrong"))));
        fleet.hosts().getFirst().write("/etc/kubernetes/pki/sa.pub", "another");
        assertTrue(kha.planRestore(cluster, secret).destroys().toString().contains("other CAs or keys"));
    }

    @Test
    void aDamagedFileIsRefusedOrGivesTheSamePlan() throws IOException {
        var backup = backedUp();
        var whole = Files.readAllBytes(backup.file());
        close();
        bareHosts();
        var expected = kha.planRestore(cluster, backup).steps();
        var random = new Random(1);
        var refused = 0;
        for (int i = 0; i < 100; i++) {
            var bytes = Arrays.copyOf(whole, i % 2 == 0 ? whole.length : 1 + random.nextInt(whole.length));
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(backup.file(), bytes);
            try {
                var plan = kha.planRestore(cluster, backup);
                assertTrue(!plan.errors().isEmpty() || plan.steps().equals(expected), "case " + i);
            } catch (KhaException _) {
                refused++;
            }
        }
        assertTrue(refused > 70);
    }
}
