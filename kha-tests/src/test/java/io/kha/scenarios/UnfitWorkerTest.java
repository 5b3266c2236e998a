package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A worker that plans refuse does not hold up the rest of the cluster. */
class UnfitWorkerTest {

    @TempDir
    static Path folder;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;
    private SimulatedHost worker;

    private void build(Layout layout) {
        build(layout.cluster(folder));
    }

    private void build(Cluster first) {
        cluster = first;
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        worker = fleet.host(cluster.workers().get(1).name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private static void says(Object problems, String words) {
        assertTrue(problems.toString().contains(words), problems::toString);
    }

    private void applyWithoutTheWorker(Plan plan) {
        fleet.forget();
        kha.apply(plan).orThrow();
        assertEquals(0, fleet.executions().get(worker.name()));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({"clock, 180 s ahead", "disk, MiB are free", "reads, cannot read", "owner, other"})
    void certificatesAreRenewedWithoutIt(String trouble, String reason) {
        build(Layout.EXTERNAL);
        fleet.advance(Duration.ofDays(360));
        switch (trouble) {
            case "clock" -> worker.skew(Duration.ofMinutes(3));
            case "disk" -> worker.fillDisk();
            case "owner" -> worker.write("/var/lib/kha/cluster", "other\n");
            default ->
                fleet.program(
                        "uname",
                        (host, _, _) ->
                                host == worker ? Program.failed(1, "Input/output error") : Program.ok("x86_64\n"));
        }
        says(
                kha.plan(cluster).errors(),
                "or leave the worker out for now: plan(cluster, Absent.hosts(\"" + worker.name() + "\"))");

        var plan = kha.plan(cluster, Absent.hosts(worker.name()));
        assertEquals(1, plan.problems().size(), plan::diff);
        says(plan.problems(), "the worker answers, but is left out as requested");
        says(plan.problems(), reason);
        says(plan.diff(), "kubeadm/renewed");
        applyWithoutTheWorker(plan);
        assertTrue(kha.plan(cluster, Absent.hosts(worker.name())).isEmpty());
    }

    @Tag("slow")
    @Test
    void aSavedPlanAndItsRestLeaveItOutEvenIfItIsFitByThen() {
        build(Layout.EXTERNAL);
        var newer = Layout.EXTERNAL.upgraded(cluster, folder, 1);
        worker.fillDisk();
        var saved =
                Plan.read(newer, kha.plan(newer, Absent.hosts(worker.name())).toJson());
        worker.freeDisk();
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("script drain"), Fault.exit(1, "broken"));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(saved));
        says(failed, "broken");
        applyWithoutTheWorker(Plan.read(newer, failed.remaining().toJson()));

        var named = kha.plan(newer, Absent.hosts(worker.name()));
        assertEquals(List.of(), named.problems());
        kha.apply(named).orThrow();
        Converged.check(kha, newer);
    }

    @Test
    void aMasterThatAnswersIsNotLeftOut() {
        build(Layout.EXTERNAL);
        var master = fleet.host(cluster.masters().get(2).name());
        master.fillDisk();
        says(
                kha.plan(cluster, Absent.hosts(master.name())).errors(),
                "a master or etcd member that is reachable cannot be left out");
        worker.fillDisk();
        assertFalse(kha.plan(cluster).errors().toString().contains("leave the worker out"), "that would not help");
    }

    @Test
    void verifyReportsWhatPlansRefuse() {
        build(Layout.EXTERNAL);
        worker.skew(Duration.ofMinutes(-3));
        worker.fillDisk();
        var report = kha.verify(cluster);
        assertFalse(report.healthy());
        says(report, "host/fit " + worker.name() + ": the host's clock is 180 s behind");
        says(report, "host/fit " + worker.name() + ": only 0 MiB are free");
    }

    @Test
    void aRestoreGoesOnWithoutIt() {
        build(Layout.EXTERNAL);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        worker.fillDisk();
        says(
                kha.planRestore(cluster, backup).errors(),
                "planRestore(cluster, backup, Absent.hosts(\"" + worker.name() + "\"))");
        assertThrows(
                IllegalArgumentException.class,
                () -> kha.planRestore(
                        cluster,
                        backup,
                        Absent.hosts(cluster.masters().getFirst().name())));
        applyWithoutTheWorker(kha.planRestore(cluster, backup, Absent.hosts(worker.name())));
        worker.freeDisk();
        Converged.to(kha, cluster);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"EXTERNAL", "BINARIES"})
    @TakesTurns
    void afterTwoMissedUpgradesAndAYearItCatchesUp(Layout layout) {
        build(layout);
        fleet.crash(worker);
        fleet.advance(Duration.ofDays(350));
        var last = layout.upgraded(cluster, folder, 2);
        for (var next : List.of(cluster, layout.upgraded(cluster, folder, 1), last)) {
            var plan = kha.plan(next, Absent.hosts(worker.name()));
            assertFalse(plan.problems().toString().contains("planHostReset"));
            kha.apply(plan).orThrow();
        }
        fleet.advance(Duration.ofDays(50));
        fleet.boot(worker);
        Converged.to(kha, last);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"DOCKER, 0", "EXTERNAL, -8", "BINARIES, -8"}) // before 1.29, two missed upgrades are too many
    @TakesTurns
    void beyondTheSkewAndAfterAYearItJoinsAnew(Layout layout, int from) {
        build(layout.upgraded(layout.cluster(folder), folder, from));
        fleet.crash(worker);
        fleet.advance(Duration.ofDays(350));
        kha.apply(kha.plan(cluster, Absent.hosts(worker.name()))).orThrow();
        var next = layout.upgraded(cluster, folder, from + 1);
        var last = layout.upgraded(cluster, folder, from + 2);
        var first = kha.plan(next, Absent.hosts(worker.name()));
        assertFalse(first.problems().toString().contains("planHostReset"));
        kha.apply(first).orThrow();
        var second = kha.plan(last, Absent.hosts(worker.name()));
        says(second.problems(), "too far behind");
        if (layout != Layout.BINARIES) {
            fleet.ask("DELETE", "/api/v1/nodes/" + worker.name(), "", "");
        }
        kha.apply(kha.plan(last, Absent.hosts(worker.name()))).orThrow();

        fleet.advance(Duration.ofDays(50));
        fleet.boot(worker);
        says(kha.plan(last).errors(), "apply planHostReset(cluster, \"" + worker.name() + "\")");
        assertEquals(List.of(), kha.plan(last, Absent.hosts(worker.name())).errors());
        kha.apply(kha.planHostReset(last, worker.name())).orThrow();
        Converged.to(kha, last);
    }
}
