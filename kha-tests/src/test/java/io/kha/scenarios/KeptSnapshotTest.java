package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Etcd;
import io.kha.Event;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.Plans;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots that a master keeps before an upgrade, a rotation and a restore. */
class KeptSnapshotTest extends WithSnapshots {
    private Cluster newer() {
        return cluster.with(c -> c.kubernetes(cluster.kubernetes().minor() == 20 ? "1.20.3" : "1.35.7"));
    }

    private List<KeptSnapshot> automatic() {
        return kha.snapshots(cluster).stream().filter(each -> !each.byTimer()).toList();
    }

    private List<String> kept() {
        return automatic().stream().map(KeptSnapshot::before).toList();
    }

    private static boolean keeps(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.id().startsWith("snapshot/"));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "containers", "stacked", "apart", "binaries"})
    @TakesTurns
    void anUpgradeIsTakenBackByItsSnapshot(String layout) throws IOException {
        build(layout);
        assertEquals(List.of(), kept());
        create("before");
        var changed = new ArrayList<String>();
        kha.apply(confirmed(Plan.read(newer(), kha.plan(newer()).toJson())), event -> {
                    if (event instanceof Event.Began && !changed.contains(event.step())) {
                        changed.add(event.step());
                    }
                })
                .orThrow();
        assertEquals("snapshot/upgrade", changed.getFirst());
        assertTrue(kha.plan(newer()).isEmpty());
        create("after");

        var snapshot = kha.snapshots(newer()).getFirst();
        assertEquals(hosts.getFirst(), snapshot.master());
        var backup = newFile().encrypted(Secret.of("passphrase"));
        kha.copy(newer(), snapshot, backup);
        apply(kha.planReset(newer()));
        says("does not have /var/lib/kha/backups/", refusal(() -> kha.planRestore(cluster, snapshot)));

        says(
                "kubernetes (" + cluster.kubernetes() + " -> ",
                kha.planRestore(
                                cluster.with(c -> c.kubernetes(
                                        "1." + (cluster.kubernetes().minor() + 1) + ".2")),
                                backup)
                        .errors());
        apply(kha.planRestore(cluster, backup));
        assertEquals(List.of(true, false), List.of(exists("before"), exists("after")));
    }

    @Test
    void anotherEtcdIsAnUpgradeToo() throws IOException {
        for (var name : List.of("etcd", "etcdctl")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n");
        }
        cluster = cluster.with(c -> c.etcd(Etcd.external().members("10.0.0.5").programs(folder)));
        build("units");
        Files.writeString(folder.resolve("etcd"), "#!/bin/sh\n# newer\n");
        fleet.forget();
        apply(kha.plan(cluster));
        says(
                "snapshot-keep",
                fleet.log().stream()
                        .map(Object::toString)
                        .filter(line -> line.contains("snapshot-keep") || line.contains("etcd.new"))
                        .findFirst());
        assertEquals(List.of("upgrade"), kept());
        assertTrue(kha.plan(cluster).isEmpty());
    }

    @Test
    void anEtcdThatCannotUseTheDataDoesNotReplaceTheProgram() throws IOException {
        for (var name : List.of("etcd", "etcdctl")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n# 3.5.36\n");
        }
        cluster = cluster.with(c -> c.etcd(Etcd.external().members("10.0.0.5").programs(folder)));
        build("units");
        Files.writeString(folder.resolve("etcd"), "#!/bin/sh\n# 3.7.0\n");
        says("etcd 3.7.0 cannot use the data of etcd 3.5.36", kha.apply(kha.plan(cluster)));
        says("3.5.36", fleet.host("ip-10-0-0-5").text("/usr/local/bin/etcd"));
        says("use etcd 3.5 or 3.6", kha.plan(cluster).errors());
        Files.writeString(folder.resolve("etcd"), "#!/bin/sh\n# 3.6.5\n");
        apply(kha.plan(cluster));
        assertTrue(kha.plan(cluster).isEmpty());
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void attemptsAtOneUpgradeDoNotPushItsFirstSnapshotOut() throws IOException {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build("units");
        var first = new ArrayList<KeptSnapshot>();
        for (int attempt = 0; attempt < 4; attempt++) {
            var cancellation = Cancellation.create();
            kha.apply(
                    kha.plan(newer()),
                    event -> {
                        if (event instanceof Event.Proven proven && proven.done() == 2) {
                            cancellation.cancel();
                        }
                    },
                    cancellation);
            assertFalse(keeps(kha.plan(newer())));
            says(
                    "the upgrade reuses the snapshot of an earlier attempt: ip-10-0-0-1:",
                    kha.plan(newer()).problems());
            first.add(automatic().get(2 * Math.min(attempt, 2)));
            fleet.advance(Duration.ofHours(2));
        }
        assertEquals(1, Set.copyOf(first).size(), first::toString);
        assertEquals(6, kept().size(), "three on each of two masters");

        fleet.failAt(
                point -> point.host().equals(host(1).name())
                        && point.op() != null
                        && point.op().describe().contains("kubeadm upgrade"),
                Fault.exit(1, "no"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(newer())));
        fleet.advance(Duration.ofHours(2));
        assertFalse(keeps(kha.plan(newer())), "half of an upgrade is nothing to go back to");
    }

    @Test
    void theSnapshotOutlivesTheMasterThatIsUpgradedFirst() {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build("units");
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("kubeadm upgrade"), Fault.powerCut());
        var plan = kha.plan(newer());
        assertFalse(plan.summary().contains("reuses"), plan::summary);
        assertFalse(plan.problems().toString().contains("keeps a snapshot"), plan::summary);
        assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
        var events = new ArrayList<Event>();
        try (var other = Kha.over(fleet, o -> o.listener(told -> events.add(told.event())))) {
            var left = other.snapshots(cluster);
            assertEquals(
                    List.of(hosts.get(1)),
                    left.stream().map(KeptSnapshot::master).toList());
            says("ip-10-0-0-1: snapshots: WARNING", events);
            assertTrue(other.copy(cluster, left.getFirst(), newFile()) > 0);
        }
        fleet.crash(host(1));
        assertEquals(List.of(), automatic());
    }

    @Test
    void aSavedPlanWithOneSnapshotStillApplies() {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build("units");
        var plan = kha.plan(newer());
        var steps = new ArrayList<>(plan.steps());
        assertTrue(steps.removeIf(
                it -> it.id().equals("snapshot/upgrade") && it.host().equals(host(1).name())));
        apply(Plan.read(newer(), Plans.with(plan, steps, plan.problems(), 0).toJson()));
        assertEquals(List.of("upgrade"), kept());
    }

    @Test
    void aRestoreTakesAKeptSnapshotAndKeepsOneItself() throws IOException {
        build("units");
        create("first");
        for (var stage : Rotation.values()) {
            var plan = kha.planRotation(cluster, stage, Rotation.Key.FRONT_PROXY_CA);
            assertEquals(stage == Rotation.TRUST_BOTH, keeps(plan));
            apply(plan);
        }
        var backup = newFile();
        kha.backup(cluster, backup);
        create("second");
        apply(kha.planRestore(cluster, backup));
        assertFalse(exists("second"));
        assertEquals(List.of("restore", "rotation"), kept());

        var wanted = automatic().getFirst();
        for (int i = 0; i < 3; i++) {
            fleet.advance(Duration.ofMinutes(1));
            apply(kha.planRestore(cluster, wanted));
            assertTrue(exists("second"));
        }
        assertEquals(List.of("restore", "restore", "restore"), kept());
    }

    @Test
    void aRotationKeepsOneOnAMasterWhileEtcdIsOnOtherHosts() throws IOException {
        cluster = cluster.with(c -> c.etcd(Etcd.external("10.0.0.3", "10.0.0.4", "10.0.0.5")));
        build("units");
        apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.FRONT_PROXY_CA));
        assertEquals(List.of("rotation"), kept());
    }

    @Test
    void aFullDiskIsNamedAndAnotherMasterIsTaken() throws IOException {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build("units");
        var full = new HashSet<>(List.of(host(0), host(1), host(2)));
        fleet.program(
                "df",
                (host, _, _) -> Program.ok(
                        "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/vda1 9000000 8000000 "
                                + (full.contains(host) ? 409600 : 999999) + " 90% /\n"));
        says(
                "needs 512 MiB in /var/lib/kha, but the disks are too full: ip-10-0-0-1 has 400 MiB free",
                kha.plan(newer()).errors());
        full.remove(host(1));
        says("only ip-10-0-0-2 keeps a snapshot", kha.plan(newer()).problems());
        apply(kha.plan(newer()));
        assertEquals(
                List.of(hosts.get(1)),
                automatic().stream().map(KeptSnapshot::master).toList());
    }

    @Test
    void onlyARestoreGoesOnWithoutASnapshot() throws IOException {
        build("units");
        var backup = newFile();
        kha.backup(cluster, backup);
        var name = kha.planRestore(cluster, backup).diff().replaceFirst("(?s).*\\b([0-9a-f]{12}-\\d{9,})\\b.*", "$1");
        host(0).write(
                        "/var/lib/kha/backups/" + host(0).now().toString().replaceAll("[-:]|\\.\\d+", "") + "-restore-"
                                + name + ".failed",
                        "");
        fleet.advance(Duration.ofMinutes(5));
        assertFalse(keeps(kha.planRestore(cluster, backup)), "etcd has just failed to give one");
        fleet.advance(Duration.ofHours(1));
        assertTrue(keeps(kha.planRestore(cluster, backup)));

        host(0).stop("kha-etcd.service");
        says(
                "before an upgrade, but no etcd member is healthy",
                kha.plan(newer()).errors());
        apply(kha.planRestore(cluster, backup));
        assertEquals(List.of(), kept());
    }

    @Test
    void aRecipeMayLeaveTheSnapshotOut() throws IOException {
        build("units");
        try (var other = Kha.over(
                fleet, o -> o.executor(Runnable::run).recipe(kha.recipe().without("snapshot/upgrade")))) {
            other.apply(other.plan(newer())).orThrow();
        }
        assertEquals(List.of(), kept());
    }
}
