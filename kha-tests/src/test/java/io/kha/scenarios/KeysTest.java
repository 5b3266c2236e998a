package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.scenarios.DamageSweepTest.replace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.Kha;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and certificates that exist but do not fit: verify names the file, and its first remedy repairs it. */
class KeysTest {
    private static final String PKI = "/etc/kubernetes/pki/";

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    private void build(Layout layout) {
        cluster = DamageSweepTest.cluster(layout);
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private SimulatedHost host(int index) {
        return fleet.host(cluster.hosts().get(index).name());
    }

    /** The text is that of another file if it has a dot. */
    @ParameterizedTest
    @CsvSource({
        "STACKED, 1, ca.crt, '', is missing or damaged",
        "STACKED, 0, ca.crt, '', is missing or damaged",
        "STACKED, 1, sa.key, '', is missing or damaged",
        "STACKED, 0, ca.crt, junk, cannot be parsed",
        "STACKED, 0, sa.pub, junk, cannot be parsed",
        "STACKED, 0, etcd/ca.key, junk, has no private key",
        "STACKED, 3, ca.crt, junk, cannot be parsed",
        "STACKED, 1, sa.key, apiserver.key, does not match",
        "STACKED, 0, ca.key, sa.key, does not match",
        "STACKED, 1, apiserver.key, ca.key, does not match",
        "STACKED, 1, ca.crt, front-proxy-ca.crt, has another CA",
        "STACKED, 3, ca.crt, front-proxy-ca.crt, has another CA",
        "STACKED, 1, ../scheduler.conf, ../controller-manager.conf, has the certificate of system:kube-controller-manager",
        "EXTERNAL, 1, etcd/peer.key, sa.key, does not match",
        "EXTERNAL, 1, apiserver-etcd-client.key, '', has no private key",
        "BINARIES, 0, ca.crt, '', cannot be parsed",
        "BINARIES, 3, ca.crt, junk, cannot be parsed",
        "BINARIES, 1, apiserver.key, sa.key, does not match",
        "BINARIES, 3, ../proxy.conf, junk, cannot be parsed"
    })
    @TakesTurns
    void aDamagedFileIsRepaired(Layout layout, int host, String file, String text, String finding) {
        build(layout);
        replace(host(host), path(file), text.contains(".") ? host(2).text(path(text)) : text);
        repaired(host(host), path(file), finding);
    }

    private static String path(String file) {
        return (PKI + file).replace("pki/../", "");
    }

    @ParameterizedTest
    @CsvSource({"STACKED, etcd/peer", "BINARIES, apiserver"})
    @TakesTurns
    void anotherMastersCertificateIsReplaced(Layout layout, String pair) {
        build(layout);
        List.of(".crt", ".key").forEach(it -> replace(host(1), PKI + pair + it, host(0).text(PKI + pair + it)));
        repaired(host(1), PKI + pair + ".crt", "is not this host's certificate");
    }

    @Test
    void anotherPairOfServiceAccountKeysIsKeptAside() {
        build(Layout.STACKED);
        var other = host(0).text(PKI + "front-proxy-ca.key");
        replace(host(0), PKI + "sa.key", other);
        replace(host(0), PKI + "sa.pub", ServiceAccountKeys.of(Secret.of(other)).publicKey());
        assertFalse(kha.plan(cluster).errors().isEmpty());
        repaired(host(0), PKI + "sa.pub", "has another service account key");
        assertEquals(other, host(0).text(PKI + "sa.key.other"));
    }

    @Test
    void aCaThatAllMastersHaveLostIsNotReplaced() {
        build(Layout.STACKED);
        List.of(0, 1, 2).forEach(it -> replace(host(it), PKI + "ca.key", ""));
        assertFalse(kha.plan(cluster).errors().isEmpty());
    }

    @Test
    void aRotationIsNoFaultButADamageInItIs() {
        build(Layout.STACKED);
        for (var stage : Rotation.values()) {
            kha.apply(confirmed(kha.planRotation(cluster, stage, Rotation.Key.values())))
                    .orThrow();
            assertEquals(List.of(), keyFindings(), stage::toString);
            var key = host(1).text(PKI + "sa.key");
            replace(host(1), PKI + "sa.key", host(1).text(PKI + "apiserver.key"));
            assertEquals(1, keyFindings().size(), stage::toString);
            replace(host(1), PKI + "sa.key", key);
        }
    }

    private List<?> keyFindings() {
        return kha.verify(cluster).findings().stream()
                .filter(it -> it.check().equals("pki/keys"))
                .toList();
    }

    private void repaired(SimulatedHost host, String path, String what) {
        var report = kha.verify(cluster);
        assertEquals(Health.State.DEGRADED, report.health().orElseThrow().state(), report::toString);
        assertTrue(report.health().orElseThrow().reason().contains(host.name()), report::toString);
        assertFalse(report.toJson().contains("PRIVATE KEY"));
        var finding = report.findings().stream()
                .filter(it -> it.host().equals(host.name())
                        && it.what().startsWith(path + " ")
                        && it.what().contains(what))
                .findFirst()
                .orElseThrow(() -> new AssertionError(report));
        // An edit that only its author can undo has no action.
        var fix = finding.remedies().stream()
                .filter(it ->
                        it.actions().stream().anyMatch(action -> action.id().equals("apply")))
                .findFirst()
                .orElseThrow();
        fix.actions().stream()
                .filter(action -> action.id().equals("run"))
                .flatMap(action -> List.of(action.arguments().get("command").split(" && ")).stream())
                .map(command -> command.replace("'", "").split(" "))
                .forEach(words -> {
                    if (words[0].equals("mv")) {
                        host.write(words[2], host.text(words[1]));
                    }
                    host.delete(words[1]);
                });
        Converged.to(kha, cluster);
        var works = WhatWorks.afterRestart(Built.fleet(cluster));
        assertTrue(WhatWorks.afterRestart(fleet).containsAll(works));
    }
}
