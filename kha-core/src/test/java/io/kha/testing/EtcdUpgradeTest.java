package io.kha.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Etcd;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.PlannedStep;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An etcd that would not start is refused before a member gets it. */
class EtcdUpgradeTest {
    /** The header of a program for x86_64. */
    private static final String ELF = "\177ELF\2\1" + "\0".repeat(12) + "\76\0";

    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    /** etcd 3.7 has dropped this flag, which a plan learns only by asking etcd. */
    private static final Map<String, String> DROPPED = Map.of("discovery-proxy", "http://proxy.example.org:3128");

    private Lab lab = new Lab(new Lab().cluster.with(c -> c.masters("10.0.0.1").workers(List.of())));

    @TempDir
    Path folder;

    private void define(Consumer<Cluster.Builder> change) {
        lab = new Lab(lab.cluster.with(change), lab.fleet);
    }

    private void build(Consumer<Cluster.Builder> change) {
        lab = Lab.built(lab.cluster.with(change));
    }

    /** Defines a release whose file names its version, as etcd's own builds do. */
    private void send(String version, Map<String, String> flags) throws IOException {
        for (var name : List.of("etcd", "etcdctl")) {
            java.nio.file.Files.writeString(
                    folder.resolve(name), ELF + "\ndep\tgo.etcd.io/etcd/api/v3\tv" + version + "\n");
        }
        define(c -> c.etcd(Etcd.external().programs(folder).extraArgs(flags)));
    }

    private void apply(String version, Map<String, String> flags) throws IOException {
        send(version, flags);
        lab.apply().orThrow();
    }

    private void inContainers(String version, Map<String, String> flags) {
        define(c ->
                c.etcd(Etcd.external().image("quay.io/coreos/etcd:v" + version).extraArgs(flags)));
    }

    private static void says(String words, Object said) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private void isRefused(String words) {
        says(words, lab.plan().errors());
    }

    @Test
    void thePlanKnowsBothVersions() throws IOException {
        apply("3.5.30", Map.of());
        send("3.6.14", Map.of());
        isRefused("apply etcd 3.5.32 first");
        send("3.7.1", Map.of());
        isRefused("etcd 3.7.1 cannot use the data of etcd 3.5.30");
        send("3.5.9", Map.of());
        isRefused("etcd 3.5.9 is too old");
    }

    @Test
    void etcd37WaitsForASnapshotOf36() throws IOException {
        build(_ -> {});
        apply("3.6.14", Map.of());
        send("3.7.1", Map.of());
        isRefused("the etcd member's write-ahead log still has entries of etcd 3.5");
        apply("3.6.14", Map.of("snapshot-count", "1"));
        apply("3.7.1", Map.of());
        lab.isDone();
    }

    @Test
    void etcd374NeedsNoSnapshot() throws IOException {
        build(_ -> {});
        apply("3.6.14", Map.of());
        send("3.7.3", Map.of());
        isRefused("the etcd member's write-ahead log still has entries of etcd 3.5");
        apply("3.7.4", Map.of());
    }

    @Test
    void anUnknownEtcdIsAskedAboutItsFlags() throws IOException {
        apply("3.7.4", Map.of());
        send("3.8.0", Map.of("experimental-memory-mlock", "true"));
        failsFirst("flag provided but not defined: -experimental-memory-mlock");
    }

    private List<String> raftSnapshots() {
        return lab.plan().orThrow().steps().stream()
                .filter(step -> step.ops().toString().contains("etcd-raft-snapshot"))
                .map(PlannedStep::id)
                .toList();
    }

    @Test
    void aRaftSnapshotComesBefore36_andWhenItsMembersChange() throws IOException {
        lab = new Lab(lab.cluster, new Lab().fleet); // with hosts for more members
        apply("3.5.33", Map.of());
        send("3.5.33", Map.of("log-level", "warn"));
        assertEquals(List.of(), raftSnapshots());
        send("3.6.14", Map.of());
        assertEquals(List.of("etcd/configured"), raftSnapshots());
        lab.apply().orThrow();
        define(c -> c.masters("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        assertEquals(List.of("etcd/joined", "etcd/joined"), raftSnapshots());
        lab.apply().orThrow();
        var gone = lab.cluster.masters().subList(1, 3);
        define(c -> c.masters("10.0.0.1").leaving(gone));
        assertEquals(List.of("leaving/etcd"), raftSnapshots());
        lab.apply().orThrow();
        send("3.6.14", Map.of("log-level", "warn"));
        assertEquals(List.of(), raftSnapshots());
    }

    @Test
    void aJoinThatEndsAfterThePromotionStillGetsItsRaftSnapshot() throws IOException {
        lab = new Lab(lab.cluster, new Lab().fleet);
        apply("3.6.14", Map.of());
        define(c -> c.masters("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        lab.fleet.failAt(p -> String.valueOf(p.op()).contains("etcd-raft-snapshot"), Fault.exit(1, "ended"));
        says("etcd/joined", lab.apply());
        assertEquals(List.of("etcd/joined", "etcd/joined"), raftSnapshots());
        lab.apply().orThrow();
        lab.isDone();
    }

    @Test
    void aPackageOf36GetsARaftSnapshotToo() {
        lab = new Lab(lab.cluster, new Lab().fleet);
        lab.fleet.parts().repository.add("etcd-server", "3.6.14-1", "/usr/bin/etcd", "etcd.service", "/usr/bin/etcd");
        lab.apply().orThrow();
        define(c -> c.masters("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        assertEquals(List.of("etcd/joined", "etcd/joined"), raftSnapshots());
        lab.apply().orThrow();
    }

    @Test
    void aStackedMemberGetsARaftSnapshotBefore36() {
        build(c -> c.kubernetes("1.33.4").etcd(Etcd.stacked()));
        define(c -> c.kubernetes("1.33.5"));
        assertEquals(List.of(), raftSnapshots());
        define(c -> c.kubernetes("1.34.3"));
        assertEquals(List.of("upgrade/control-plane"), raftSnapshots());
        lab.apply().orThrow();
        lab.isDone();
    }

    private void stopBeforeTheLastRaftSnapshot() {
        var last = lab.cluster.masters().get(2).name();
        lab.fleet.failAt(
                p -> p.host().equals(last) && String.valueOf(p.op()).contains("etcd-raft-snapshot"),
                Fault.exit(1, "ended"));
        says("upgrade/control-plane", lab.apply());
    }

    @Test
    @TakesTurns
    void newFlagsInAnInterruptedUpgradeKeepTheRaftSnapshot() {
        build(c -> c.kubernetes("1.33.4").etcd(Etcd.stacked()).masters("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        define(c -> c.kubernetes("1.34.3"));
        stopBeforeTheLastRaftSnapshot();
        for (var component : Kubeadm.Component.values()) {
            define(c -> c.kubeadm(k -> k.extraArgs(component, Map.of("v", "3"))));
            assertEquals(List.of("upgrade/control-plane"), raftSnapshots(), "with a new flag of " + component);
        }
        lab.apply().orThrow();
        lab.isDone();
    }

    @ParameterizedTest
    @CsvSource({"1, v1.34.3", "2, v1.33.4"})
    void aManifestThatIsLostThenComesBackWithTheEtcdOfItsData(int master, String version) {
        build(c -> c.kubernetes("1.33.4").etcd(Etcd.stacked()).masters("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        define(c -> c.kubernetes("1.34.3"));
        stopBeforeTheLastRaftSnapshot();
        for (var component : Kubeadm.Component.values()) {
            define(c -> c.kubeadm(k -> k.extraArgs(component, Map.of("v", "3"))));
        }
        stopBeforeTheLastRaftSnapshot();
        lab.fleet.host(lab.cluster.masters().get(master).name()).delete(MANIFEST);
        var written = new HashSet<String>();
        lab.fleet.failAt(
                at -> {
                    if (at.op() instanceof Op.Exec exec
                            && exec.argv().contains("write-again")
                            && exec.argv().contains(MANIFEST)) {
                        new String(exec.input().inline(), UTF_8)
                                .lines()
                                .filter(it -> it.contains("kubernetesVersion"))
                                .forEach(written::add);
                    }
                    return false;
                },
                Fault.exit(1, "never"));
        lab.apply().orThrow();
        assertEquals(1, written.size(), written::toString);
        says(version, written);
        lab.isDone();
    }

    @Test
    void soDoesAContainer() {
        build(c -> c.kubernetes("1.23.17").runtime(ContainerRuntime.docker()));
        inContainers("3.6.14", Map.of());
        lab.apply().orThrow();
        inContainers("3.7.1", Map.of());
        isRefused("the etcd member's write-ahead log still has entries of etcd 3.5");
        lab.fleet.advance(Duration.ofHours(4));
        assertEquals(List.of(), lab.plan().errors());
    }

    @Test
    void dataOfTheApiV2GoesByARestore() throws IOException {
        apply("3.5.33", Map.of("enable-v2", "true"));
        apply("3.5.33", Map.of());
        send("3.6.14", Map.of());
        isRefused("this host's etcd member has data of etcd's API v2");

        send("3.5.33", Map.of());
        var backup = Backup.at(folder.resolve("backup"));
        try (var kha = lab.kha()) {
            kha.backup(lab.cluster, backup);
            kha.apply(kha.planRestore(lab.cluster, backup)).orThrow();
        }
        apply("3.6.14", Map.of());
    }

    @Test
    void aStackedEtcdThatGoesTo36IsWarnedOf() {
        build(c -> c.kubernetes("1.33.4").etcd(Etcd.stacked()));
        define(c -> c.kubernetes("1.33.5"));
        assertTrue(lab.plan().problems().stream().noneMatch(p -> p.what().contains("etcd's guide")));
        define(c -> c.kubernetes("1.34.3"));
        var plan = lab.plan();
        assertEquals(List.of(), plan.errors());
        says("kubeadm upgrades etcd 3.5.24 to 3.6, but etcd's guide asks for 3.5.32", plan.problems());
    }

    @Test
    void theWarningOfAStackedEtcd37AsksOnlyForABackup() {
        build(c -> c.etcd(Etcd.stacked()));
        define(c -> c.kubernetes("1.37.1"));
        var warning = lab.plan().problems().stream()
                .filter(p -> p.what().contains("etcd's guide"))
                .findFirst()
                .orElseThrow();
        says("kubeadm's own upgrade path", warning.what());
        assertEquals("make a backup before the upgrade", warning.remedy());
    }

    @Test
    void aStackedEtcd37WaitsForASnapshotToo() {
        build(c -> c.etcd(Etcd.stacked()));
        EtcdClusters.in(lab.fleet).running().getFirst().cluster().v2RequestsUntil = Instant.MAX;
        define(c -> c.kubernetes("1.37.1"));
        isRefused("the etcd member's write-ahead log still has entries of etcd 3.5");
    }

    /** Applies a plan that has no error, and fails before anything restarts. */
    private void failsFirst(String words) {
        assertEquals(List.of(), lab.plan().errors());
        lab.fleet.forget();
        says(words, assertInstanceOf(Outcome.Failed.class, lab.apply()).failure());
        var log = lab.fleet.log().toString();
        assertFalse(log.matches("(?s).*(restart kha-etcd|run the container|kubeadm upgrade|cordon).*"), log);
        assertEquals(1, EtcdClusters.in(lab.fleet).running().size());
        isRefused(words);
    }

    @Test
    void theRunningProgramIsAskedByThePlan() {
        build(_ -> {});
        define(c -> c.etcd(Etcd.external().extraArgs(Map.of("feature-gates", "InitialCorruptCheck=true"))));
        isRefused("flag provided but not defined: -feature-gates");
    }

    @Test
    void aNewProgramIsAskedBeforeItReplacesTheOld() throws IOException {
        apply("3.6.14", DROPPED);
        send("3.7.1", Map.of("enable-v2", "false"));
        isRefused("etcd 3.7 does not start with these flags: enable-v2");
        send("3.7.1", DROPPED);
        failsFirst("flag provided but not defined: -discovery-proxy");
        says("3.6.14", lab.fleet.host("ip-10-0-0-1").text("/usr/local/bin/etcd"));
    }

    @Test
    void aNewImageIsAskedBeforeTheContainerGoes() {
        build(c -> c.kubernetes("1.23.17")
                .runtime(ContainerRuntime.docker())
                .etcd(Etcd.external().image("quay.io/coreos/etcd:v3.6.14")));
        inContainers("3.7.1", DROPPED);
        failsFirst("flag provided but not defined: -discovery-proxy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewClusterAsksBeforeItsFirstMember(boolean stacked) {
        define(
                stacked
                        ? c -> c.kubernetes("1.37.1").etcd(Etcd.stacked().extraArgs(DROPPED))
                        : c -> c.etcd(Etcd.external().extraArgs(Map.of("feature-gates", "a=true"))));
        says("flag provided but not defined", lab.apply());
        assertFalse(lab.fleet.host("ip-10-0-0-1").file("/var/lib/etcd/member").exists());
    }

    @Test
    void aStackedEtcdDropsItsOldFlagsAndIsUpgraded() {
        var old = Map.of("experimental-initial-corrupt-check", "false", "proxy", "off", "snapshot-count", "500");
        build(c -> c.kubernetes("1.33.4").etcd(Etcd.stacked().extraArgs(old)));
        define(c -> c.kubernetes("1.34.3"));
        isRefused("kubeadm's etcd 3.6 does not start with these flags: experimental-initial-corrupt-check, proxy");
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("feature-gates", "InitialCorruptCheck=false"))));
        isRefused("add flags that only the new etcd version knows in a later apply");

        define(c -> c.etcd(Etcd.stacked()));
        lab.apply().orThrow();
        lab.isDone();
        assertFalse(manifest().contains("--proxy"), this::manifest);
        says("--snapshot-count=10000", manifest());
        assertFalse(stored().matches("(?s).*(proxy=|snapshot-count|corrupt-check).*"), this::stored);
    }

    @Test
    void kubeadmsNewImageIsAskedBeforeTheUpgrade() {
        build(c -> c.kubernetes("1.36.1").etcd(Etcd.stacked()));
        define(c -> c.kubernetes("1.37.1").etcd(Etcd.stacked().extraArgs(DROPPED)));
        failsFirst("flag provided but not defined: -discovery-proxy");
    }

    @Test
    void aStackedEtcdGetsAFlagAndLosesIt() {
        lab = new Lab();
        build(c -> c.etcd(Etcd.stacked()));
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("listen-metrics-urls", "http://0.0.0.0:9100"))));
        isRefused("which the kubelet probes");
        define(c -> c.etcd(Etcd.stacked()
                .extraArgs(Map.of("listen-metrics-urls", "http://0.0.0.0:2381", "experimental-memory-mlock", "true"))));
        lab.apply().orThrow();
        lab.isDone();
        for (var master : lab.cluster.masters()) {
            says(
                    "--listen-metrics-urls=http://0.0.0.0:2381",
                    lab.fleet.host(master.name()).text(MANIFEST));
        }
        says("http://0.0.0.0:2381", stored());

        define(c -> c.kubernetes("1.37.1"));
        isRefused("kubeadm's etcd 3.7 does not start with these flags: experimental-memory-mlock");
        define(c -> c.kubernetes("1.36.2").etcd(Etcd.stacked()));
        lab.apply().orThrow();
        lab.isDone();
        says("--listen-metrics-urls=http://127.0.0.1:2381", manifest());
        assertFalse((manifest() + stored()).contains("mlock"));
    }

    private String manifest() {
        return lab.fleet.host("ip-10-0-0-1").text(MANIFEST);
    }

    private String stored() {
        return lab.fleet
                .ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                .body();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuotaBelowTheDatabaseIsRefused(boolean stacked) {
        var etcd = stacked ? Etcd.stacked() : Etcd.external();
        build(c -> c.etcd(etcd.extraArgs(Map.of("quota-backend-bytes", "8589934592"))));
        EtcdClusters.in(lab.fleet).running().getFirst().member().bytes = 3L << 30;
        define(c -> c.etcd(etcd));
        isRefused("3072 MiB, so it would accept no writes with the definition's quota of 2048 MiB");
    }

    @Test
    void aBackupOf37IsNotRestoredByAnOlderEtcd() throws IOException {
        apply("3.7.1", Map.of());
        var backup = Backup.at(folder.resolve("backup"));
        try (var kha = lab.kha()) {
            kha.backup(lab.cluster, backup);
        }
        lab = new Lab(lab.cluster);
        try (var kha = lab.kha()) {
            assertEquals(List.of(), kha.planRestore(lab.cluster, backup).errors());
            send("3.6.14", Map.of());
            for (var etcd : List.of(lab.cluster.etcd(), Etcd.stacked())) {
                says(
                        "the backup has data of etcd 3.7, which etcd 3.6 cannot use",
                        kha.planRestore(lab.cluster.with(c -> c.etcd(etcd)), backup)
                                .errors());
            }
        }
    }
}
