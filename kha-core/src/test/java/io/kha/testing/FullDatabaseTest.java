package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Wording;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdCluster;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An etcd that has reached its quota, on the simulated fleet. */
class FullDatabaseTest {
    private static final long GIB = 1L << 30;
    private static final String QUOTA = "quota-backend-bytes";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    private Lab lab = new Lab();

    @TempDir
    static Path folder;

    private void build(String kind) {
        var cluster = lab.cluster.with(c -> {
            switch (kind) {
                case "container" -> c.kubernetes("1.20.2");
                case "stacked" -> c.etcd(Etcd.stacked());
                case "stacked, v1beta3" -> c.etcd(Etcd.stacked()).kubernetes("1.30.9");
                case "apart" -> c.etcd(Etcd.external().members("10.0.0.21", "10.0.0.22", "10.0.0.23"));
                case "binaries" -> c.programs(Programs.folder(programs())).binaries(Binaries.units());
                case "single" -> c.masters("10.0.0.1");
                default -> {}
            }
        });
        lab = Lab.built(cluster);
    }

    private Path programs() {
        for (var name : List.of(
                "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl")) {
            assertDoesNotThrow(() -> java.nio.file.Files.writeString(folder.resolve(name), "#!/bin/sh\n"));
        }
        return folder;
    }

    private EtcdCluster etcd() {
        return EtcdClusters.in(lab.fleet).running().getFirst().cluster();
    }

    /** Fills 2 GiB, of which so many bytes are no history. */
    private void fill(long live) {
        var etcd = etcd();
        etcd.liveBytes = live;
        etcd.historyBytes = 2 * GIB - live;
        etcd.members.values().forEach(member -> member.bytes = 2 * GIB);
        etcd.alarms.put(EtcdClusters.in(lab.fleet).running().getFirst().member().id, "NOSPACE");
        lab.fleet.forget();
        assertEquals(500, write());
    }

    private int write() {
        return lab.fleet
                .ask("POST", CONFIG_MAPS, "application/json", "{\"metadata\":{\"name\":\"new\"}}")
                .status();
    }

    private void isMended() {
        assertEquals(201, write());
        lab.fleet.ask("DELETE", CONFIG_MAPS + "/new", "", "");
        lab.isDone();
    }

    private void define(Consumer<Cluster.Builder> change) {
        lab = new Lab(lab.cluster.with(change), lab.fleet);
    }

    private void defineQuota(long bytes) {
        define(c -> c.etcd(lab.cluster.etcd().extraArgs(Map.of(QUOTA, String.valueOf(bytes)))));
    }

    private String failure() {
        return String.valueOf(
                assertThrows(KhaException.class, () -> lab.apply().orThrow()).getMessage());
    }

    private static boolean runs(Point point, String script) {
        return point.op() instanceof Op.Exec exec && exec.argv().contains(script);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"unit", "container", "stacked", "apart", "single", "binaries"})
    @TakesTurns
    void verifyNamesThePlanThatMendsIt(String kind) {
        build(kind);
        assertEquals(lab.cluster.hosts().size(), lab.plan().executions());
        fill(GIB);
        var findings = lab.findings("etcd/health").toString();
        assertTrue(
                findings.contains("has reached its quota (alarm NOSPACE on ip-")
                        && findings.contains("apply a plan, which compacts"),
                findings);
        var plan = lab.plan();
        var expected =
                new ArrayList<>(Collections.nCopies(lab.cluster.etcdMembers().size(), "etcd/defragmented"));
        expected.add("etcd/writable");
        assertEquals(
                expected, plan.steps().stream().map(PlannedStep::id).sorted().toList());
        try (var kha = lab.kha()) {
            kha.apply(Plan.read(lab.cluster, plan.toJson())).orThrow();
        }
        etcd().members.values().forEach(member -> assertEquals(GIB, member.bytes));
        isMended();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"unit", "container", "stacked", "stacked, v1beta3"})
    void dataThatDoesNotFitGetsTheQuotaThatIsNamed(String kind) {
        build(kind);
        fill(2 * GIB - 1);
        var said = failure();
        assertTrue(
                said.contains("Etcd." + (kind.startsWith("stacked") ? "stacked" : "external") + "().extraArgs(Map.of(\""
                        + QUOTA + "\", \"" + 4 * GIB),
                said);
        defineQuota(4 * GIB);
        lab.apply().orThrow();
        isMended();
        if (kind.startsWith("stacked")) {
            var stored = Objects.requireNonNull(etcd().objects.get("configmaps", "kube-system", "kubeadm-config"));
            var flags = Json.readAll(stored.at("/data/ClusterConfiguration").asString())
                    .getFirst()
                    .at("/etcd/local/extraArgs");
            assertEquals(
                    String.valueOf(4 * GIB),
                    flags.at(kind.equals("stacked") ? "/0/value" : "/" + QUOTA).asString());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"unit", "stacked"})
    void theSameApplyMakesChangesThatNeedWrites(String kind) {
        build(kind);
        fill(GIB);
        define(c -> c.workers(List.<Host>of())
                .leaving("10.0.0.11")
                .kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))));
        lab.apply().orThrow();
        assertEquals(201, write());
    }

    @Test
    void theCommandIsToldTheKeyForALargerQuota() throws IOException {
        build("unit");
        fill(2 * GIB - 1);
        var file = java.nio.file.Files.writeString(folder.resolve("cluster.yaml"), Definition.toYaml(lab.cluster));
        lab = new Lab(Definition.read(file, Wording.COMMAND), lab.fleet);
        var said = failure();
        assertTrue(said.contains("`extraArgs: {" + QUOTA + ": " + 4 * GIB + "}` in `etcd`"), said);
    }

    @Test
    void theAlarmOfAMemberThatIsGoneIsOnlyLifted() {
        build("unit");
        etcd().alarms.put(4711L, "NOSPACE");
        assertEquals(
                List.of("etcd/writable"),
                lab.plan().steps().stream().map(PlannedStep::id).toList());
        lab.apply().orThrow();
        isMended();
    }

    @Test
    void aStoppedMemberIsStartedAndDefragmentedToo() {
        build("unit");
        fill(GIB);
        lab.fleet.host("ip-10-0-0-1").stop("kha-etcd.service");
        lab.apply().orThrow();
        isMended();
    }

    @Test
    void noMemberIsTouchedWhileAnotherIsDown() {
        build("stacked");
        fill(GIB);
        lab.fleet
                .host("ip-10-0-0-3")
                .write("/var/lib/etcd/member/snap/db", "0 0"); // damaged data, with which it does not start
        assertTrue(failure().contains("etcd is healthy on"));
        defineQuota(4 * GIB);
        assertTrue(failure().contains("all members in etcd's member list are healthy"));
        assertEquals(GIB, etcd().historyBytes);
        assertFalse(lab.fleet
                .host("ip-10-0-0-1")
                .text("/etc/kubernetes/manifests/etcd.yaml")
                .contains(QUOTA));
    }

    @Test
    void aFailureOnOneMemberSparesTheOthers() {
        build("unit");
        fill(GIB);
        lab.fleet.failAt(point -> runs(point, "etcd-space"), Fault.exit(1, "no room"));
        assertTrue(failure().contains("no room"));
        etcd().members.values().forEach(member -> assertEquals(2 * GIB, member.bytes));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"unit", "stacked"})
    @TakesTurns
    void aPowerCutAtAnyScriptLeavesTheRestToTheNextApply(String kind) {
        build(kind);
        for (int at = 0; ; at++) {
            fill(GIB);
            if (kind.equals("stacked")) {
                defineQuota(2 * GIB + at + 1); // so that the members restart too
            }
            var left = new AtomicInteger(at);
            lab.fleet.failAt(point -> point.is(Op.Exec.class) && left.getAndDecrement() == 0, Fault.powerCut());
            lab.apply();
            var struck = !lab.fleet.failuresPending();
            lab.fleet.clearFailures();
            lab.fleet.hosts().stream().filter(host -> !host.reachable()).forEach(lab.fleet::boot);
            lab.fleet.advance(Duration.ofMinutes(5));
            lab.apply().orThrow();
            isMended();
            if (!struck) {
                assertTrue(at >= 4, "three defragmentations and the alarm");
                return;
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"unit", "stacked"})
    void aBackupIsMadeOfIt_andRestoredOverIt(String kind) {
        build(kind);
        fill(GIB);
        try (var kha = lab.kha()) {
            var backup = Backup.at(folder.resolve("backup of " + kind));
            kha.backup(lab.cluster, backup);
            kha.apply(kha.planRestore(lab.cluster, backup)).orThrow();
        }
        assertEquals(201, write());
    }

    @Test
    void anAdoptionIsRefused() {
        build("stacked");
        lab.fleet.ask(
                "POST",
                "/apis/apps/v1/namespaces/kube-system/daemonsets",
                "application/json",
                "{\"metadata\":{\"name\":\"kube-proxy\"}}");
        fill(GIB);
        lab.fleet.hosts().forEach(host -> host.delete("/var/lib/kha"));
        var errors = lab.plan().errors().toString();
        assertTrue(errors.contains("(alarm NOSPACE), and the adoption has to write to the API"), errors);
    }

    @Test
    void aQuotaThatIsNoNumberIsRefusedForAStackedEtcd() {
        build("stacked");
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of(QUOTA, "4Gi"))));
        assertTrue(lab.plan().errors().toString().contains("is not a number"));
    }
}
