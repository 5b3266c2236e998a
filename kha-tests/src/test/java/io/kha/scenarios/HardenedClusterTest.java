package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Hardening;
import io.kha.Rotation;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated clusters with hardening. A simulated member that cannot use its data or read its keys does not run. */
class HardenedClusterTest extends WithSnapshots {
    private static final String DATA = "/var/lib/etcd/member/snap/db";
    private static final String KEY = "/etc/kubernetes/pki/etcd/server.key";
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";
    private static final String APISERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    private void become(Cluster wanted) {
        Converged.to(kha, wanted);
        cluster = wanted;
    }

    private Cluster hardened() {
        return cluster.with(c -> c.hardening(Hardening.cis()));
    }

    private void membersAre(String user, String keyMode) {
        for (var member : cluster.etcdMembers()) {
            var host = fleet.host(member.name());
            var start = host.text("/etc/systemd/system/kha-etcd.service")
                    + host.text("/etc/kubernetes/manifests/etcd.yaml");
            assertEquals(
                    List.of(user + ":" + user, keyMode, user.equals("etcd")),
                    List.of(host.file(DATA).owner(), host.file(KEY).mode(), start.matches("(?s).*(User=|runAsUser).*")),
                    member.name());
        }
    }

    private static void set(SimulatedHost host, String path, String mode, String owner) {
        host.write(path, mode, owner, host.text(path).getBytes(StandardCharsets.UTF_8));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "apart", "stacked", "binaries"})
    @TakesTurns
    void aRunningClusterIsHardenedRestoredAndTakenBack(String layout) {
        build(layout);
        var plain = cluster;
        says("etcd runs as root", kha.verify(hardened()).findings());
        become(hardened());
        membersAre("etcd", "0640");
        assertEquals("0600", host(5).file(KUBELET).mode());

        var backup = newFile();
        kha.backup(cluster, backup);
        apply(kha.planRestore(cluster, backup));
        Converged.check(kha, cluster);
        membersAre("etcd", "0640");

        become(plain);
        membersAre("root", "0600");
        fleet.hosts().forEach(host -> assertFalse(host.below("/").toString().contains("hardening"), host.name()));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"units", "stacked"})
    @TakesTurns
    void aNewClusterStaysHardenedThroughNewKeysAnUpgradeAndNewMembers(String layout) {
        cluster = hardened();
        build(layout);
        for (var stage : Rotation.values()) {
            apply(kha.planRotation(cluster, stage, Rotation.Key.ETCD_CA));
        }
        cluster = cluster.with(c -> c.kubernetes("1.36.2"));
        Converged.stumbling(kha, fleet, kha.plan(cluster), () -> {});
        membersAre("etcd", "0640");
        become(cluster.with(c -> c.masters(hosts.subList(0, 3))));
        membersAre("etcd", "0640");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"stacked", "binaries"})
    @TakesTurns
    void aBackupComesToBareHosts(String layout) {
        cluster = hardened();
        build(layout);
        var backup = newFile();
        kha.backup(cluster, backup);
        kha.close();
        start(SimulatedFleet.of(hosts));
        apply(kha.planRestore(cluster, backup));
        Converged.check(kha, cluster);
        membersAre("etcd", "0640");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aKubeletFromBinariesHasItsDefaultsSpelledOut() {
        cluster = hardened();
        build("binaries");
        var text = host(5).text(KUBELET);
        List.of("  anonymous:\n    enabled: false\n", "    clientCAFile: ", "authorization:\n  mode: \"Webhook\"\n")
                .forEach(lines -> says(lines, text));
    }

    @Tag("slow")
    @Test
    void verifyNamesDriftAndItsRemediesWork() {
        cluster = hardened();
        build("units");
        var manifest = host(0).text(APISERVER);
        host(0).write(APISERVER, manifest.replace("--profiling=false", "--profiling=true"));
        host(0).write("/etc/kubernetes/super-admin.conf", "kind: Config\n");
        set(host(0), DATA, "0600", "root:root");
        set(host(0), KEY, "0600", "root:root");
        set(host(5), KUBELET, "0644", "nobody:nogroup");
        assertEquals(
                List.of(
                        APISERVER + " has the mode 0644, not 0600",
                        "/etc/kubernetes/super-admin.conf has the mode 0644, not 0600",
                        "etcd's data in /var/lib/etcd does not all belong to etcd:etcd",
                        "the user etcd cannot read " + KEY,
                        "kube-apiserver's flag profiling should be false (CIS 1.2.15)",
                        KUBELET + " has the mode 0644, not 0600",
                        KUBELET + " belongs to nobody:nogroup, not to root:root"),
                kha.verify(cluster).findings().stream()
                        .filter(finding -> finding.check().equals("hardening/holds"))
                        .map(Diagnostic::what)
                        .toList());

        apply(kha.plan(cluster));
        says("undo the edit in " + APISERVER, kha.verify(cluster).findings());
        host(0).write(APISERVER, "0600", "root:root", manifest.getBytes(StandardCharsets.UTF_8));
        Converged.check(kha, cluster);
    }

    /** Without failures, after each of which the hosts are read anew. */
    @Tag("slow")
    @Test
    void oneApplyUpgradesAStackedMemberAndGivesItItsUserBack() {
        cluster = hardened();
        build("stacked");
        become(cluster.with(c -> c.kubernetes("1.36.2")));
        membersAre("etcd", "0640");
    }
}
