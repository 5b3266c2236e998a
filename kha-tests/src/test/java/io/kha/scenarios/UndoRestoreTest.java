package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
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
import io.kha.Loss;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.HistoryWrites;
import io.kha.fixtures.Sample;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores that are given up, undone, or finished by other plans, on simulated hosts. */
class UndoRestoreTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DATA = "/var/lib/etcd";

    private final List<Host> hosts = Hosts.range("10.0.0.1", 5);
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(hosts.subList(0, 3))
                    .workers(hosts.get(3))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private SimulatedFleet fleet;
    private Kha kha;

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        kha.close();
    }

    private void layout(String kind) {
        cluster = switch (kind) {
            case "binaries" -> cluster.with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units()));
            case "containers" -> cluster.with(c -> c.kubernetes("1.20.2"));
            case "init" -> InitLayout.of(cluster);
            case "stacked" -> cluster.with(c -> c.etcd(Etcd.stacked()));
            default -> cluster;
        };
    }

    private Backup backUp(String name) {
        var backup = Backup.at(folder.resolve(name));
        kha.backup(cluster, backup);
        return backup;
    }

    /** Builds the cluster, makes a backup, and creates the object "later". */
    private Backup backedUp() {
        fleet = Built.fleet(cluster, hosts);
        kha = Built.kha(fleet);
        var backup = backUp("backup");
        create("later");
        return backup;
    }

    private void create(String name) {
        assertEquals(
                201,
                fleet.ask("POST", MAPS, "application/json", "{metadata: {name: " + name + "}}")
                        .status());
        fleet.advance(Duration.ofSeconds(1));
    }

    /** The cluster is as defined, and has only these of the test's objects. */
    private void has(String... names) {
        assertEquals(
                List.of(names),
                Stream.of("later", "since")
                        .filter(name ->
                                fleet.ask("GET", MAPS + "/" + name, "", "").status() == 200)
                        .toList());
        var again = kha.plan(cluster);
        assertTrue(
                again.steps().stream().allMatch(step -> step.id().equals("dns/spread"))
                        && again.problems().equals(cluster.warnings()),
                again::diff);
        // Simulated pods leave a node as soon as its kubelet stops, so both DNS pods may end on one.
        assertEquals(
                List.of(),
                kha.verify(cluster).findings().stream()
                        .filter(finding -> !finding.what().startsWith("all DNS pods"))
                        .toList());
    }

    private SimulatedHost host(int index) {
        return fleet.host(hosts.get(index).name());
    }

    private Plan applied(Plan plan) {
        var saved = Plan.read(plan.cluster(), plan.toJson());
        kha.apply(confirmed(saved)).orThrow();
        return saved;
    }

    /** Applies a plan until a program with this argument fails on one of these hosts. */
    private void stopAt(String argument, List<Host> where, Plan plan) {
        fleet.failAlways(
                point -> point.op() instanceof Op.Exec exec
                        && exec.argv().contains(argument)
                        && where.stream().anyMatch(host -> host.name().equals(point.host())),
                Fault.exit(1, "stopped here"));
        says(kha.apply(confirmed(plan)), "stopped here");
        fleet.clearFailures();
    }

    private void reinstall(int index) {
        var host = host(index);
        fleet.crash(host);
        List.of("/etc/kubernetes", "/etc/kha", "/etc/cni/net.d", "/var/lib/kha", DATA, "/var/lib/kubelet")
                .forEach(host::delete);
        host.below("/etc/systemd/system").stream()
                .filter(path -> path.contains("kha"))
                .forEach(host::delete);
        fleet.boot(host);
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(each -> assertTrue(said.toString().contains(each), () -> each + " is not in " + said));
    }

    private static void lacks(Object said, String words) {
        assertFalse(said.toString().contains(words), said::toString);
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).distinct().toList();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "containers", "binaries", "stacked"})
    @TakesTurns
    void aRestoreIsGivenUpBeforeTheSwapAndUndoneAfterIt(String kind) throws IOException {
        layout(kind);
        var backup = backedUp();
        var nothing = kha.planUndoRestore(cluster);
        says(nothing.problems(), "nothing to undo");
        var warning = nothing.diagnostics().get(nothing.problems().size() - 1);
        says(warning.remedies().getFirst().actions(), "call restore");
        var wrong = kha.planRestore(cluster, backup);
        stopAt("restore-swap", hosts, wrong);
        for (var said : List.of(
                kha.plan(cluster).errors(),
                kha.verify(cluster).findings(),
                assertThrows(KhaException.class, () -> backUp("none")))) {
            says(said, "abandon the restore", "kha.planUndoRestore(cluster)");
        }
        assertEquals(List.of(), applied(kha.planUndoRestore(cluster)).destroys());
        has("later");
        says(kha.apply(wrong), "out of date");

        stopAt("restore-swap", hosts.subList(2, 3), kha.planRestore(cluster, backup));
        says(kha.plan(cluster).errors(), "to roll back to the data from before the restore");
        applied(kha.planUndoRestore(cluster));
        has("later");

        applied(kha.planRestore(cluster, backup));
        create("since");
        has("since");
        var undo = kha.planUndoRestore(cluster);
        says(
                undo.problems(),
                "reverts every change since the restore",
                "revision decreases",
                "deletes /var/lib/etcd/undone-restore");
        says(ids(undo), "restore/restarted");
        assertEquals(
                Collections.nCopies(3, Loss.ETCD_DATA),
                undo.destroys().stream().map(Loss::kind).toList());
        var saved = applied(undo);
        has("later");

        create("since");
        kha.apply(confirmed(saved)).orThrow();
        assertTrue(kha.planUndoRestore(cluster).isEmpty());
        has("later", "since");
    }

    /** Runs a call in a controller that dies after so many effects; whether it died. */
    private boolean dies(int effects, Function<Kha, Plan> call) {
        var left = new AtomicInteger(effects);
        var controller = new Effects[1];
        controller[0] = new Effects(fleet, moment -> {
            if (moment.done() && left.decrementAndGet() == 0) {
                throw controller[0].die();
            }
        });
        try (var dying = Kha.over(controller[0], o -> o.executor(Runnable::run))) {
            dying.apply(confirmed(call.apply(dying))).orThrow();
            return false;
        } catch (Effects.Died _) {
            fleet.crash(host(effects % 3));
            fleet.boot(host(effects % 3));
            return true;
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"units", "stacked"})
    @TakesTurns
    void nothingIsLostWhereverTheRestoreOrItsUndoingIsCutOff(String kind) throws IOException {
        layout(kind);
        var backup = backedUp();
        var more = true;
        int stride = Sample.stride(13);
        for (int last = 1 + Sample.offset(stride); more; last += stride) {
            int effects = last;
            more = assertDoesNotThrow(
                    () -> {
                        var died = dies(effects, dying -> dying.planRestore(cluster, backup));
                        dies(
                                effects % 2 == 0 ? effects / 2 : effects % 11 + 1,
                                dying -> dying.planUndoRestore(cluster));
                        applied(kha.planUndoRestore(cluster));
                        has("later");
                        return died;
                    },
                    "after effect " + last);
        }
    }

    @Test
    void aSavedUndoGoesOnWhereOnlyAnotherMemberHadBegun() {
        var backup = backedUp();
        applied(kha.planRestore(cluster, backup));
        var saved = Plan.read(cluster, kha.planUndoRestore(cluster).toJson());
        fleet.failAt(
                point -> point.host().equals(host(0).name()) && point.op() != null && !HistoryWrites.is(point.op()),
                Fault.exit(1, "stumbled"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(saved)));
        kha.apply(confirmed(saved)).orThrow();
        has("later");
    }

    @Tag("slow")
    @Test
    void aSavedUndoGoesOnAfterFailures() {
        var backup = backedUp();
        applied(kha.planRestore(cluster, backup));
        Converged.stumbling(kha, fleet, kha.planUndoRestore(cluster), () -> {});
        has("later");
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"units", "containers"})
    @TakesTurns
    void aMemberWithoutTheFormerDataJoinsAnewButMostMustHaveIt(String kind) throws IOException {
        layout(kind);
        var backup = backedUp();
        applied(kha.planRestore(cluster, backup));
        host(0).delete(DATA + "/before-restore");
        applied(kha.planUndoRestore(cluster));
        has("later");

        applied(kha.planRestore(cluster, backup));
        host(0).delete(DATA + "/before-restore");
        host(1).delete(DATA + "/before-restore");
        says(kha.planUndoRestore(cluster).errors(), "only [" + hosts.get(2) + "] of 3 members have the data");
    }

    @Test
    void aStackedMasterWithoutTheFormerDataIsInstalledAnew() throws IOException {
        layout("stacked");
        var backup = backedUp();
        applied(kha.planRestore(cluster, backup));
        host(1).delete(DATA + "/before-restore");
        says(
                kha.planUndoRestore(cluster).errors(),
                "without the data from before the restore: [" + hosts.get(1) + "]",
                "a master kept a snapshot",
                "kha.snapshots(cluster) lists it");
        reinstall(1);
        cluster.masters().forEach(master -> fleet.host(master.name()).stop("kubelet.service"));
        applied(kha.planUndoRestore(cluster));
        has("later");
    }

    @Tag("slow")
    @Test
    void formerDataThatNoLongerFitsIsRefused() {
        cluster = cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(key('A'))));
        var backup = backedUp();
        applied(kha.planRestore(cluster, backup));
        says(
                kha.planUndoRestore(cluster.with(c -> c.masters(hosts.getFirst())))
                        .errors(),
                "members that the definition lacks: https://10.0.0.2:2380");
        cluster = cluster.with(c -> c.workers(hosts.subList(3, 5)));
        applied(kha.plan(cluster));
        says(kha.planUndoRestore(cluster).errors(), "have joined since", "first reset these hosts with");
        cluster = cluster.with(c -> c.kubernetes("1.36.3"));
        applied(kha.plan(cluster));
        // One master's key is damage, which the plan repairs. A rotation changes that of all masters.
        host(0).write("/etc/kubernetes/pki/sa.pub", "damaged");
        var repairing = kha.planUndoRestore(cluster);
        lacks(repairing.errors(), "have changed since");
        says(repairing.diff(), "write /etc/kubernetes/pki/sa.pub");
        cluster.masters().forEach(master -> fleet.host(master.name()).write("/etc/kubernetes/pki/sa.pub", "rotated"));
        var errors = kha.planUndoRestore(cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(key('B')))))
                .errors();
        says(
                errors,
                "encryption keys that the definition lacks",
                "have changed since the restore: /etc/kubernetes/pki/sa.pub",
                "the masters run 1.36.3");
        lacks(errors, "first reset these hosts with");
    }

    @Test
    void aRestoreOntoBareHostsHasNothingToGoBackTo() {
        var backup = backedUp();
        applied(kha.planReset(cluster));
        stopAt("restore-swap", hosts, kha.planRestore(cluster, backup));
        says(kha.planUndoRestore(cluster).errors(), "cannot be abandoned", "no member has the data");
        applied(kha.planRestore(cluster, backup));
        says(kha.planUndoRestore(cluster).errors(), "cannot be undone", "no member has the data");
    }

    @Test
    void anotherRestoreKeepsTheFormerDataOrSaysThatItDeletesIt() {
        var backup = backedUp();
        var other = backUp("other");
        create("since");
        stopAt("restore-swap", hosts.subList(2, 3), kha.planRestore(cluster, backup));
        var second = kha.planRestore(cluster, other);
        says(second.problems(), "starts over");
        lacks(second.problems(), "deletes");
        applied(second);
        has("later");
        says(
                kha.planRestore(cluster, backup).problems(),
                "deletes /var/lib/etcd/before-restore on " + cluster.masters());
        applied(kha.planUndoRestore(cluster));
        has("later", "since");
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "binaries", "stacked"})
    @TakesTurns
    void aRestoreThatHasServedIsFinishedAndNeverBegunAgain(String kind) throws IOException {
        layout(kind);
        var backup = backedUp();
        stopAt("restore-write", hosts, kha.planRestore(cluster, backup));
        create("since");
        reinstall(2);
        says(kha.verify(cluster).findings(), "kha.plan(cluster), which finishes");
        for (var defined : List.of(cluster, cluster.with(c -> c.masters(hosts.get(0), hosts.get(1), hosts.get(4))))) {
            var again = kha.planRestore(defined, backup);
            says(again.problems(), "only finishes that restore");
            lacks(ids(again), "restore/swapped");
        }
        stopAt("restore-write", hosts, kha.planRestore(cluster, backup));
        reinstall(0);
        var json = kha.plan(cluster).toJson();
        try (var withoutBackup = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            withoutBackup.apply(Plan.read(cluster, json)).orThrow();
        }
        has("since");
        says(ids(kha.planRestore(cluster, backup)), "restore/swapped");
    }

    @Test
    void anOrdinaryPlanFinishesARestoreOntoOtherHostsWhoseApiHasNotServed() {
        var backup = backedUp();
        applied(kha.planReset(cluster));
        cluster = cluster.with(c -> c.masters(hosts.get(4)));
        stopAt("init", hosts, kha.planRestore(cluster, backup));
        applied(kha.plan(cluster));
        has();
    }

    @Test
    void aMemberWithoutItsDiskStopsARestoreAndItsUndoing() {
        var backup = backedUp();
        stopAt("restore-swap", hosts.subList(2, 3), kha.planRestore(cluster, backup));
        host(0).delete(DATA);
        says(kha.planRestore(cluster, backup).errors(), "mount etcd's disk");
        says(kha.planUndoRestore(cluster).errors(), "mount etcd's disk", "remove /var/lib/kha/restore");
        host(0).delete("/var/lib/kha/restore");
        says(kha.planRestore(cluster, backup).problems(), "starts over");
        applied(kha.planUndoRestore(cluster));
        has("later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWayBackLeadsPastAMasterThatTheRestoreHasReplaced(boolean swapped) {
        var backup = backedUp();
        fleet.crash(host(0));
        cluster = cluster.with(c -> c.masters(hosts.get(1), hosts.get(2), hosts.get(4)));
        stopAt(swapped ? "restore-write" : "restore-swap", hosts, kha.planRestore(cluster, backup));
        says(kha.planUndoRestore(cluster).errors(), "members that the definition lacks", ".leaving(..)");
        var leaving = cluster.with(c -> c.leaving(hosts.subList(0, 1)));
        if (swapped) {
            says(kha.planUndoRestore(leaving).errors(), "a master kept a snapshot");
            reinstall(4);
        }
        applied(kha.planUndoRestore(leaving));
        has("later");
    }

    @Test
    void aRestoreThatHasLostItsQuorumBeginsAnewOnlyWhenTold() {
        var backup = backedUp();
        stopAt("restore-write", hosts, kha.planRestore(cluster, backup));
        reinstall(1);
        reinstall(2);
        var refused = kha.planRestore(cluster, backup);
        assertFalse(refused.errors().isEmpty(), refused::summary);
        says(refused.problems(), "remove /var/lib/kha/restore on all members");
        host(0).delete("/var/lib/kha/restore");
        applied(kha.planRestore(cluster, backup));
        has();
    }

    @Test
    void aSurvivorsBackupStartsANewRestore_evenIfNothingWasWrittenSinceTheSwap() {
        layout("init");
        var backup = backedUp();
        stopAt("restore-config", hosts, kha.planRestore(cluster, backup));
        fleet.crash(host(0));
        fleet.crash(host(2));
        var saved = Backup.at(folder.resolve("survivor"));
        kha.backup(cluster, saved, hosts.get(1).name());
        cluster = cluster.with(c -> c.masters(hosts.get(1)).leaving(List.of(hosts.get(0), hosts.get(2))));
        says(ids(applied(kha.planRestore(cluster, saved))), "restore/swapped");
    }

    @Test
    void withNothingToUndoAndNoQuorum_theRemedyIsASurvivorsBackup() {
        layout("init");
        backedUp();
        fleet.crash(host(1));
        fleet.crash(host(2));
        var actions = kha.planUndoRestore(cluster).diagnostics().stream()
                .flatMap(problem -> problem.remedies().stream())
                .flatMap(fix -> fix.actions().stream())
                .toList();
        says(actions, "call backup-survivor", "call restore");
        lacks(actions, "call apply");
    }

    @Test
    void theApplyThatFinishesARestoreOnARepairedMasterUncordonsIt() {
        layout("init");
        var backup = backedUp();
        stopAt("restore-write", hosts.subList(2, 3), kha.planRestore(cluster, backup));
        applied(kha.plan(cluster.with(c -> c.outForRepair(hosts.get(2).name()))));
        says(ids(applied(kha.plan(cluster))), "restore/done", "repair/ended");
        has();
    }

    @Test
    void withNothingToUndo_aSilentMemberCannotBeLeftOut() {
        layout("init");
        backedUp();
        fleet.crash(host(2));
        var errors = kha.planUndoRestore(cluster).errors();
        says(errors, "reachable, then plan again");
        lacks(errors, "without it");
    }

    @Test
    void aWorkerCanBeLeftOut() {
        cluster = cluster.with(c -> c.workers(hosts.subList(3, 5)));
        var backup = backedUp();
        fleet.crash(host(4));
        says(
                kha.planRestore(cluster, backup).errors(),
                "leave the worker out for now: planRestore(cluster, backup, Absent.hosts(\"ip-10-0-0-5\"))");
        assertThrows(
                IllegalArgumentException.class,
                () -> kha.planRestore(cluster, backup, Absent.hosts(hosts.get(0).name())));
        applied(kha.planRestore(cluster, backup, Absent.hosts(hosts.get(4).name())));
        applied(kha.planUndoRestore(cluster, Absent.hosts(hosts.get(4).name())));
        fleet.boot(host(4));
        has("later");
    }

    private static Secret key(char digit) {
        return Secret.of(String.valueOf(digit).repeat(42) + "A=");
    }

    @Test
    void noResetIsAdvisedAfterAnUpgrade() {
        var first = cluster.with(c -> c.masters(hosts.getFirst()).kubeadm(k -> k.encryptionKeys(key('A'))));
        cluster = first;
        var backup = backedUp();
        var upgraded = first.with(c -> c.kubernetes("1.37.0"));
        applied(kha.plan(upgraded));
        var errors = kha.planRestore(upgraded.with(c -> c.kubeadm(k -> k.encryptionKeys(key('B')))), backup)
                .errors();
        assertTrue(
                errors.toString()
                        .matches(".*encryption keys that the definition lacks.*kubernetes \\(1.36.2 -> 1.37.0\\).*"),
                errors::toString);
        lacks(errors, "planReset");
        lacks(
                kha.planRestore(first.with(c -> c.kubeadm(k -> k.encryptionKeys(key('B')))), backup)
                        .errors(),
                "planReset");
        host(3).fillDisk();
        lacks(kha.planRestore(first, backup).errors(), "planReset");
        host(3).freeDisk();
        applied(kha.planRestore(first, backup));
        has();
    }

    @Test
    void aRestoreEndsARotation() {
        var backup = backedUp();
        applied(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.SERVICE_ACCOUNTS));
        lacks(kha.planRestore(cluster.with(c -> c.kubernetes("1.36.3")), backup).errors(), "planReset");
        applied(kha.planRestore(cluster, backup));
        has();
    }

    @Test
    void aRestoreIsNotGivenUpWhileItsScriptStopsTheControlPlane() {
        var backup = backedUp();
        stopAt("end-control-plane", hosts, kha.planRestore(cluster, backup));
        var runs = HostParts.of(host(1)).runs;
        runs.begin("end-control-plane", "of the cancelled restore");
        assertEquals(
                ErrorCode.HOST_BUSY,
                assertThrows(KhaException.class, kha.planUndoRestore(cluster)::orThrow)
                        .code());
        runs.end("end-control-plane", new CommandAnswer(0, "", ""));
        applied(kha.planUndoRestore(cluster));
        has("later");
    }
}
