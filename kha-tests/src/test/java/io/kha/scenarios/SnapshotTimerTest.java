package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.KeptSnapshot;
import io.kha.Loss;
import io.kha.Maintenance;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.SnapshotTimer;
import io.kha.internal.render.EtcdUnit;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots that members of etcd take by a timer. */
class SnapshotTimerTest extends WithSnapshots {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final SnapshotTimer TIMER = SnapshotTimer.every(HOUR).keep(2);

    private Plan planWith(SnapshotTimer timer) {
        cluster = cluster.with(c -> c.maintenance(m -> m.snapshots(timer)));
        return kha.plan(cluster);
    }

    private void become(Plan plan) {
        apply(plan);
        var second = kha.plan(cluster);
        assertTrue(second.isEmpty() && second.errors().isEmpty(), second::diff);
        assertEquals(cluster.hosts().size(), second.executions());
    }

    private List<KeptSnapshot> taken() {
        return kha.snapshots(cluster).stream().filter(KeptSnapshot::byTimer).toList();
    }

    private List<Diagnostic> findings() {
        return kha.verify(cluster).findings().stream()
                .filter(finding -> finding.check().equals("etcd/snapshots"))
                .toList();
    }

    private List<String> leftOn(int index) {
        return host(index).below("/").stream()
                .filter(path -> path.matches(".*(kha-snapshot\\.|/snapshot-folders|/etc/kha/snapshots|Z-timer).*"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "containers", "apart", "binaries"})
    void byDefaultThereAreTwoADay_andFiveAreKept(String layout) {
        build(layout);
        assertEquals(List.of(), findings());
        for (int due = 1; due <= 7; due++) {
            fleet.advance(Duration.ofHours(12));
            assertEquals(Math.min(due, 5), taken().size());
        }
        assertEquals(List.of(), findings());
    }

    @Test
    void aRunningClusterGetsTheDefault_whichFailsNoApply() {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)).maintenance(Maintenance::noSnapshots));
        build("stacked");
        cluster = cluster.with(c -> c.maintenance(_ -> Maintenance.defaults()));
        assertEquals(List.of(), kha.verify(cluster).findings());
        var plan = kha.plan(cluster);
        assertEquals(
                List.of("timer/set", "timer/set", "timer/set"),
                plan.steps().stream().map(PlannedStep::id).toList());

        fleet.crash(host(0));
        apply(kha.plan(cluster.with(c -> c.outForRepair(hosts.getFirst().name()))));
        assertTrue(host(1).unit("kha-snapshot.timer").isActive());
        fleet.boot(host(0));
        become(kha.plan(cluster));

        withFullDisk(Duration.ofDays(2));
        says("there is no scheduled snapshot", finding(Diagnostic.Severity.ERROR));
    }

    /** Fills the first member's disk for a time. Until there is room again, the timer's failure is a symptom of the disk. */
    private void withFullDisk(Duration time) {
        host(0).fillDisk();
        fleet.advance(time);
        assertEquals(List.of(), findings());
        var cause = kha.verify(cluster).findings().getFirst();
        says("only 0 MiB are free on /", cause.what());
        says("etcd/snapshots (" + hosts.getFirst().name() + ": ", cause.details());
        host(0).freeDisk();
    }

    private Diagnostic finding(Diagnostic.Severity severity) {
        var found = findings();
        assertEquals(List.of(severity), found.stream().map(Diagnostic::severity).toList(), found::toString);
        return found.getFirst();
    }

    private void followRemedy(Diagnostic finding) {
        says("run `systemctl start kha-snapshot.service` on the host", finding.remedy());
        host(0).start("kha-snapshot.service");
        assertEquals(List.of(), findings());
    }

    @Test
    void aDefaultTimerThatKeepsFailingOrIsStopped_isAnError_whichItsRemedyEnds() {
        build("units");
        fleet.advance(Duration.ofHours(12));
        withFullDisk(Duration.ofHours(12));
        says("has 0 MiB free", finding(Diagnostic.Severity.WARNING));
        withFullDisk(Duration.ofDays(1));
        followRemedy(finding(Diagnostic.Severity.ERROR));

        host(0).stop("kha-snapshot.timer");
        says("apply a plan", finding(Diagnostic.Severity.ERROR).remedy());
        Converged.to(kha, cluster);
    }

    @Test
    void anOutageThatIsOverLeavesAWarning_onlyIfNoSnapshotIsRecent() {
        build("units");
        fleet.advance(Duration.ofHours(12));
        withoutEtcd(Duration.ofHours(12));
        assertEquals("failed", host(0).unit("kha-snapshot.service").active());
        assertEquals(List.of(), findings());
        withoutEtcd(Duration.ofDays(1));
        followRemedy(finding(Diagnostic.Severity.WARNING));
    }

    private void withoutEtcd(Duration time) {
        host(0).stop(EtcdUnit.NAME);
        fleet.advance(time);
        host(0).start(EtcdUnit.NAME);
    }

    private List<Diagnostic> drift(Cluster definition) {
        return kha.verify(definition).findings().stream()
                .filter(finding -> finding.check().equals("node/drift"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "apart", "containers"})
    void editsOfItsFilesAreDrift_andPendingWorkIsNot(String layout) {
        if (layout.equals("containers")) {
            define("apart");
        }
        build(layout);
        assertEquals(List.of(), drift(cluster.with(c -> c.maintenance(m -> m.snapshots(TIMER)))));
        assertEquals(List.of(), drift(cluster.with(c -> c.kubernetes("1.35.7"))));

        var member = fleet.host(cluster.etcdMembers().getFirst().name());
        var units = "/etc/systemd/system/kha-snapshot";
        var paths = List.of(units + ".timer", units + ".service", "/etc/kha/snapshots/take");
        paths.forEach(path -> member.write(path, "# mine\n" + member.text(path)));
        var found = drift(cluster);
        paths.forEach(path -> says(path + " differs in line 1", found));
        says("this plan overwrites it", Converged.to(kha, cluster).problems());

        apply(kha.plan(cluster.with(c -> c.maintenance(m -> m.snapshots(TIMER)))));
        assertEquals(List.of(), drift(cluster));
    }

    @Test
    void turningItOffIsALoss_onlyOnceThereIsASnapshot() {
        build("units");
        var timed = cluster;
        cluster = cluster.with(c -> c.maintenance(Maintenance::noSnapshots));
        var harmless = kha.plan(cluster);
        assertEquals(List.of(), harmless.destroys());
        kha.apply(harmless).orThrow();
        assertEquals(List.of(), leftOn(0));

        apply(kha.plan(timed));
        var outdated = kha.plan(cluster);
        fleet.advance(Duration.ofHours(12));
        says("would destroy something that the plan does not name", kha.apply(outdated));
        assertEquals(1, taken().size());
        says(
                "snapshots in /var/lib/kha/backups/timer are deleted",
                kha.plan(cluster).destroys());
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "units"})
    void oneOfTheDefaultTimerIsRestored_afterTwoOfThreeMastersWereWiped(String layout) {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        build(layout);
        create("before");
        fleet.advance(Duration.ofHours(12));
        create("after");
        reinstall(0);
        reinstall(1);
        become(kha.planRestore(cluster, taken().getFirst()));
        assertEquals(List.of(true, false), List.of(exists("before"), exists("after")));
        assertEquals(List.of(), findings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"init", "containers", "stacked", "apart", "binaries"})
    void aFewAreKept_andOneIsRestored(String layout) {
        build(layout);
        become(planWith(TIMER));
        var first = taken().getFirst();
        assertEquals(cluster.etcdMembers(), List.of(first.master()));
        fleet.advance(HOUR);
        create("before");
        fleet.advance(HOUR);
        create("after");
        assertEquals(2, taken().size());
        assertFalse(taken().contains(first));
        assertEquals(List.of(), findings());

        var newest = taken().getFirst();
        var status = kha.status(cluster);
        assertEquals(newest.taken(), status.etcd().getFirst().snapshot().orElseThrow());
        says("0 min old", status);
        become(kha.planRestore(cluster, newest));
        assertEquals(List.of(true, false), List.of(exists("before"), exists("after")));
    }

    @Test
    void anEtcdThatHasLostItsDataIsRestored_alsoAfterAnInterruption() {
        build("stacked");
        create("before");
        apply(planWith(TIMER.keep(1)));
        var snapshot = taken().getFirst();
        fleet.crash(host(0));
        host(0).delete("/var/lib/etcd/member");
        fleet.boot(host(0));
        fleet.advance(HOUR);
        var cause = kha.verify(cluster).findings().stream()
                .filter(finding -> finding.check().equals("etcd/health"))
                .toList();
        says("the member of etcd does not answer", cause);

        fleet.failAt(
                point -> point.op() instanceof Op.Exec exec && exec.argv().contains("restore-swap"),
                Fault.exit(1, "interrupted"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.planRestore(cluster, snapshot)));
        fleet.advance(HOUR);
        become(kha.planRestore(cluster, snapshot));
        assertTrue(exists("before"));
    }

    @Test
    void verifyNamesTheCause_andAFailureDeletesNothing() {
        build("units");
        host(0).stop("kha-snapshot.timer");
        var plan = planWith(TIMER.keep(1));
        says("is not running", findings());
        apply(plan);
        var first = taken();
        withFullDisk(HOUR);
        says("60 min old, and the timer's last run has failed: /var/lib/kha/backups/timer has 0 MiB free", findings());
        assertEquals(Diagnostic.Severity.WARNING, findings().getFirst().severity());
        withFullDisk(HOUR.multipliedBy(2));
        assertEquals(Diagnostic.Severity.ERROR, findings().getFirst().severity());
        assertEquals(first, taken());
        host(0).start("kha-snapshot.service");
        assertEquals(List.of(), findings());

        host(0).stop("kha-snapshot.timer");
        says("apply a plan", findings());
        become(kha.plan(cluster));
        assertEquals(List.of(), findings());
    }

    @Test
    void anotherFolder_noTimer_andAReset_nameWhatTheyDelete() {
        build("units");
        apply(planWith(TIMER));
        host(0).write("/srv/snapshots/mine", "kept");
        var moved = planWith(TIMER.folder("/srv/snapshots"));
        says("snapshots in /var/lib/kha/backups/timer are deleted", moved.destroys());
        become(moved);
        assertEquals(2, taken().size(), "one from before the former folder went, and one from after");
        assertEquals(List.of(), host(0).below("/var/lib/kha/backups/timer"));

        Cluster timed = cluster;
        var kept = taken();
        cluster = cluster.with(c -> c.maintenance(_ -> Maintenance.defaults()));
        var withoutKey = kha.plan(cluster);
        assertEquals(List.of(), withoutKey.destroys());
        become(withoutKey);
        assertEquals(kept, taken());

        cluster = cluster.with(c -> c.maintenance(Maintenance::noSnapshots));
        var dropped = kha.plan(cluster);
        assertEquals(
                List.of(Loss.SNAPSHOTS),
                dropped.destroys().stream().map(Loss::kind).toList());
        says("the snapshots of 1 etcd member", dropped.diff());
        become(dropped);
        fleet.advance(Duration.ofDays(1));
        assertEquals(List.of(), leftOn(0));

        apply(kha.plan(timed));
        var reset = kha.planReset(cluster); // whose definition knows nothing of the timer
        says("the snapshots in /srv/snapshots/kha-prod-" + hosts.getFirst().name(), reset.destroys());
        apply(reset);
        assertEquals(List.of(), leftOn(0));
        assertFalse(host(0).unit("kha-snapshot.timer").exists());
        assertEquals("kept", host(0).text("/srv/snapshots/mine"));
    }

    @Test
    void oneFromBeforeAnUpgrade_fitsTheSameHostsAndBareOnes() {
        build("units");
        create("before");
        apply(planWith(TIMER));
        var older = cluster;
        var before = taken().getFirst();
        fleet.advance(Duration.ofSeconds(1));
        cluster = cluster.with(c -> c.kubernetes("1.35.7"));
        become(kha.plan(cluster));
        assertEquals(List.of(), kha.planRestore(cluster, before).errors());
        assertEquals(List.of(), kha.planRestore(cluster, taken().getFirst()).errors());

        var backup = newFile();
        kha.copy(cluster, before, backup);
        apply(kha.planReset(cluster));
        cluster = older;
        become(kha.planRestore(cluster, backup));
        assertTrue(exists("before"));
        assertEquals(List.of(), findings());
    }

    @Test
    void oneWhoseKeysAreGone_orOfAnotherCluster_isRefused() {
        build("apart");
        apply(planWith(TIMER));
        var before = taken().getFirst();
        for (var stage : Rotation.values()) {
            apply(kha.planRotation(cluster, stage, Rotation.Key.SERVICE_ACCOUNTS));
        }
        assertTrue(kha.plan(cluster).isEmpty());
        assertEquals(List.of(), kha.planRestore(cluster, before).errors());
        kha.snapshots(cluster).stream()
                .filter(kept -> !kept.byTimer())
                .forEach(kept -> fleet.host(kept.master().name()).delete("/var/lib/kha/backups/" + kept.name()));
        says("have since been rotated", refusal(() -> kha.planRestore(cluster, before)));
        var after = taken().getFirst();
        assertEquals(List.of(), kha.planRestore(cluster, after).errors());

        host(4).write("/var/lib/kha/backups/timer/" + after.name() + "/identity", "a".repeat(32));
        says("belongs to another cluster", refusal(() -> kha.copy(cluster, after, newFile())));
    }

    @Test
    void membersThatComeGetATimer_andThoseThatLeaveLoseIt() {
        build("stacked");
        apply(planWith(TIMER));
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        become(kha.plan(cluster));
        assertEquals(List.of(), findings());
        for (int round = 0; round < 3; round++) {
            var earlier = taken();
            fleet.advance(Duration.ofMinutes(20));
            assertEquals(
                    1, taken().stream().filter(each -> !earlier.contains(each)).count());
        }
        cluster = cluster.with(c -> c.masters(hosts.getFirst()).leaving(hosts.subList(1, 3)));
        apply(kha.plan(cluster));
        assertEquals(List.of(), leftOn(1));
        assertEquals(List.of(), findings());
    }

    @Test
    void aRestoreDeletesNone_andAFolderInsideTheFormerGetsOne() {
        build("units");
        var untimed = cluster.with(c -> c.maintenance(Maintenance::noSnapshots));
        apply(planWith(TIMER.folder("/srv/snapshots")));
        var all = taken();
        var snapshot = all.getFirst();
        planWith(TIMER.folder("/srv/snapshots/kha-prod-" + hosts.getFirst().name()));
        assertFalse(kha.planRestore(untimed, snapshot).diff().contains("timer/"));
        apply(kha.planRestore(cluster, snapshot));
        assertEquals(all, taken());

        become(kha.plan(cluster));
        assertEquals(1, taken().size());
        assertEquals(List.of(), findings());
    }
}
