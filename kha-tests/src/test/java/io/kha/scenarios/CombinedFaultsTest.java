package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static io.kha.scenarios.CrossingSite.host;
import static io.kha.scenarios.CrossingSite.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.RunEvent;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.step.StepId;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that {@link CrossingTest} reaches only with some seeds. */
class CombinedFaultsTest {

    @Test
    void aBuildGoesOnWithoutADeadEtcdMember() {
        var site = withOnlyEtcd();
        site.lose(host("m3"));
        site.addMaster();
        site.leave(named("m3"));
        site.run(CrossingCommand.APPLY);
        CrossingTruth.requireAsDefined(site);
    }

    @Test
    void aBuildThatLosesItsQuorumStartsOver() {
        var site = withOnlyEtcd();
        named("m1 m2").forEach(site::lose);
        assertFalse(advice(plan(site).diagnostics()).contains("backup-survivor"));
        recover(site);
    }

    @Test
    void oneApplyEndsARepairAndWritesTheFileThatARenewalLacks() {
        var site = CrossingSite.running(Layout.INIT, true);
        CrossingOperation.RENEW_DAMAGED.prepare(site);
        site.switchOff(host("m3"));
        site.repair(named("m3"));
        new CrossingOperator(site, CrossingCommand.RENEW, Integer.MAX_VALUE, new StringBuilder()).recover();
        assertEquals(List.of(), site.definition.outForRepair());
    }

    @Test
    @TakesTurns
    void oneApplyEndsTheRepairsOfAllWorkers() {
        var site = CrossingSite.running(Layout.INIT);
        site.repair(named("w1"));
        interrupt(site, point -> String.valueOf(point.op()).contains("remove kha's readiness annotation"));
        site.switchOff(host("w2"));
        site.repair(named("w2"));
        recover(site);
        assertEquals(List.of(), site.definition.outForRepair());
    }

    @Test
    void aBuildIsNeverToldToKeepTwoExternalMembers() {
        var site = CrossingSite.bare(Layout.EXTERNAL);
        site.lose(host("m1"));
        assertFalse(advice(plan(site).diagnostics()).contains("restore"));
        recover(site);
        assertEquals(named("m2 m3 m4"), site.definition.masters());
    }

    @ParameterizedTest
    @CsvSource({
        "m3, /etc/containerd/config.toml",
        "w1, /var/lib/kubelet/config.yaml",
        "m1, /etc/kubernetes/pki/etcd/ca.crt",
        "m2, /etc/kubernetes/scheduler.conf"
    })
    @TakesTurns
    void aRotationWaitsForLostFiles(String name, String path) {
        var site = CrossingSite.running(Layout.INIT);
        site.fleet.host(name).delete(path);
        var rotate = CrossingOperation.TRUST_BOTH.command();
        assertTrue(plan(site, rotate).errors().toString().contains(name + " lacks " + path));
        site.run(CrossingCommand.APPLY);
        assertEquals(List.of(), plan(site, rotate).errors());
    }

    @Test
    void aSurvivorWithoutItsManifestKeepsTheNewestData() {
        var site = CrossingSite.running(Layout.INIT);
        site.fleet.host("m2").delete(HandEdit.manifest("kube-apiserver"));
        named("m1 m3").forEach(site::lose);
        var events = new ArrayList<RunEvent>();
        try (var kha = Kha.over(site.fleet, o -> o.executor(Runnable::run).listener(events::add))) {
            site.copy().backUp(to -> kha.backup(site.definition, to, "m2"));
        }
        assertTrue(events.toString().contains("has lost kube-apiserver's flags"), events::toString);
        recover(site);
        assertTrue(site.hasNewestData());
    }

    @Test
    @TakesTurns
    void aNewProxyWaitsForAllEtcdMembers() {
        var site = CrossingSite.running(Layout.INIT);
        site.edit(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128"))));
        site.lose(host("m3"));
        site.absent.add(host("m3"));
        var plan = plan(site);
        assertEquals(List.of(), plan.errors());
        assertTrue(plan.postponed().toString().contains("can stop an etcd member"), plan::summary);
        site.addMaster();
        site.leave(named("m3"));
        recover(site);
    }

    @Test
    void joinsAndRestartsWaitForAMemberThatCannotWrite() {
        var site = CrossingSite.running(Layout.INIT);
        Disks.makeReadOnly(site.fleet.host("m2"), "/var/lib/etcd");
        site.addMaster();
        var plan = plan(site);
        assertEquals(List.of(), plan.errors());
        assertFalse(StepId.KUBEADM_JOIN_STACKED.isAmong(plan.steps()), plan::summary);
        site.edit(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128"))));
        assertFalse(StepId.RUNTIME_ACCESS_CHANGED.isAmong(plan(site).steps()));
    }

    @Test
    void aChartIsPostponedWithItsRendering() {
        var site = CrossingSite.running(Layout.INIT);
        CrossingOperation.CHARTS.prepare(site);
        Disks.stall(site.fleet.host("m1"));
        var plan = plan(site);
        assertEquals(List.of(), plan.errors());
        assertTrue(plan.postponed().toString().contains("add-on shop"), plan::summary);
    }

    @ParameterizedTest
    @CsvSource({"DEAD_MASTER, etcd", "FULL_ETCD, etcd", "RUNTIME_SETTINGS, etcd"})
    @TakesTurns
    void aLostManifestIsWrittenBeforeOtherWork(CrossingOperation operation, String pod) {
        var site = CrossingSite.running(Layout.INIT);
        operation.prepare(site);
        site.fleet.host("m2").delete(HandEdit.manifest(pod));
        recover(site);
    }

    @Test
    void aDeadLeavingMemberCountsAgainstTheQuorum() {
        var site = CrossingSite.running(Layout.INIT);
        CrossingOperation.DEAD_MASTER.prepare(site);
        site.lose(host("m2"));
        var advice = advice(plan(site).diagnostics());
        assertTrue(advice.contains("backup-survivor"), advice::toString);
        plan(site).diagnostics().stream()
                .flatMap(problem -> CrossingAdvice.in(problem).stream())
                .map(way -> way.stream().map(CrossingAdvice::name).toList())
                .filter(way -> way.contains("move-hosts leaving"))
                .forEach(way -> assertTrue(way.containsAll(List.of("backup-survivor", "restore")), way::toString));
        site.repair(named("m2"));
        assertTrue(advice(plan(site).diagnostics()).contains("remove-hosts outForRepair"));
    }

    @Test
    void noMasterIsToLeaveWhileNoneCanBeRead() {
        var site = CrossingSite.running(Layout.INIT);
        named("m1 m2").forEach(site::switchOff);
        site.parts(host("m3")).refusesLogin = true;
        assertFalse(advice(plan(site).diagnostics()).contains("move-hosts leaving"));
        site.switchOff(host("m3"));
        assertFalse(advice(plan(site).diagnostics()).contains("move-hosts leaving"));
    }

    @Test
    void aMasterThatRejectsTheLoginIsKeptForTheQuorum() {
        var site = CrossingSite.running(Layout.INIT);
        site.lose(host("m3"));
        site.parts(host("m2")).refusesLogin = true;
        site.addMaster();
        site.leave(named("m3"));
        var plan = plan(site);
        assertTrue(plan.summary().contains("m2 rejects the login"), plan::summary);
        assertFalse(advice(plan.diagnostics()).contains("move-hosts leaving"), plan::summary);
        site.addMaster();
        site.leave(named("m2"));
        var errors = plan(site).errors().toString();
        assertTrue(errors.contains("the quorum may need it"), errors);
        assertFalse(errors.contains("switch the host off"), errors);
    }

    @Test
    void anyMemberMayListTheMembers() {
        var site = CrossingSite.running(Layout.INIT);
        site.fleet.host("m1").delete(HandEdit.manifest("etcd"));
        site.addMaster();
        assertEquals(List.of(), plan(site).errors());
    }

    @Test
    void expiredCertificatesAreRenewedBeforeAMasterJoins() {
        var site = CrossingSite.running(Layout.INIT, true);
        site.fleet.advance(Duration.ofDays(800));
        site.addMaster();
        assertTrue(advice(plan(site).diagnostics()).contains("renew"));
        named("m1 m2").forEach(site::lose);
        assertFalse(advice(plan(site).diagnostics()).contains("renew"), "a renewal brings no quorum back");
    }

    @Test
    void aFailedWriteNamesTheDiskToRepair() {
        var site = CrossingSite.running(Layout.INIT);
        site.fleet.host("w1").delete("/etc/sysctl.d/90-kha.conf");
        try (var kha = Built.kha(site.fleet)) {
            var plan = kha.plan(site.definition);
            Disks.makeReadOnly(site.fleet.host("w1"), "/etc");
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
            var first = CrossingAdvice.in(failed.diagnostics().getFirst())
                    .getFirst()
                    .getFirst();
            assertEquals("repair-disk", first.name(), failed::toString);
            assertEquals(named("w1"), first.hosts());
        }
    }

    @Test
    void membersThatWaitForADeadPeerAreWipedOnlyBeforeEtcdIsInUse() {
        var site = CrossingSite.bare(Layout.EXTERNAL);
        interrupt(site, point -> writes(point, Notes.ETCD_FORMED));
        site.lose(host("m1"));
        var used = site.copy();
        used.fleet.host("m2").write(Notes.ETCD_FORMED, "");
        assertFalse(advice(plan(used).diagnostics()).contains("run"));
        assertTrue(advice(plan(site).diagnostics()).contains("run"));
        recover(site);
    }

    @Test
    void aFullEtcdLetsOnlyADeadHostLeaveUnseen() {
        var site = CrossingSite.running(Layout.INIT);
        CrossingOperation.FULL_ETCD.prepare(site);
        site.leave(named("w2"));
        site.parts(host("w2")).refusesLogin = true;
        assertTrue(plan(site).errors().toString().contains("its node is Ready"));
        site.parts(host("w2")).refusesLogin = false;
        site.lose(host("w2"));
        site.run(CrossingCommand.APPLY);
        CrossingTruth.requireAsDefined(site);
    }

    @Test
    void theLastWorkingWorkerCanBeReset() {
        var site = CrossingSite.running(Layout.INIT);
        site.lose(host("w2"));
        site.run(CrossingCommand.reset(named("w1")));
        assertFalse(site.fleet.host("w1").file(Notes.WORKER).exists());
    }

    @Test
    void aForgottenHostIsNamedInTheRemedy() {
        var site = CrossingSite.running(Layout.INIT);
        site.forget(named("w1"));
        var leave =
                CrossingAdvice.in(plan(site).diagnostics().getFirst()).get(1).getFirst();
        assertEquals(named("w1"), leave.hosts());
        site.lose(host("m1"));
        assertTrue(plan(site).errors().toString().contains("would cut off"));
    }

    @Test
    void anOutdatedVersionIsNoReasonToRestore() {
        var site = CrossingSite.running(Layout.INIT);
        site.edit(c -> c.kubernetes("1.33.4"));
        var advice = advice(plan(site).diagnostics());
        assertTrue(advice.contains("set kubernetes") && !advice.contains("restore"), advice::toString);
    }

    @Test
    @TakesTurns
    void aLostManifestGetsNewSettingsOnceAnotherMasterRunsWithThem() {
        var site = CrossingSite.running(Layout.INIT);
        site.edit(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))));
        var untried = site.copy();
        untried.fleet.host("m3").delete(HandEdit.manifest("kube-scheduler"));
        assertEquals(List.of("apply-without-change"), advice(plan(untried).diagnostics()));
        recover(untried);
        interrupt(site, point -> point.host().equals("m2") && writes(point, Notes.SETTINGS + "scheduler"));
        site.fleet.host("m3").delete(HandEdit.manifest("kube-scheduler"));
        site.run(CrossingCommand.APPLY);
        assertTrue(plan(site).isUpToDate());
    }

    @Test
    void anUnmarkedMasterLearnsOfAReplacedMember() {
        var site = CrossingSite.running(Layout.EXTERNAL);
        site.fleet.host("m2").delete(Notes.MASTER);
        site.lose(host("m3"));
        site.addMaster();
        site.leave(named("m3"));
        site.run(CrossingCommand.APPLY);
        assertTrue(plan(site).isUpToDate());
    }

    @Test
    void aBuildFromBinariesThatLosesMostUnmarkedMembersStartsOver() {
        var site = CrossingSite.bare(Layout.BINARIES);
        interrupt(site, point -> writes(point, Notes.ETCD_FORMED));
        named("m2 m3").forEach(site::lose);
        recover(site);
    }

    @Test
    void aLostThirdExternalMemberNeedsASuccessor() {
        var site = CrossingSite.running(Layout.EXTERNAL);
        site.lose(host("m1"));
        recover(site);
        assertEquals(named("m2 m3 m4"), site.definition.masters());
    }

    private static boolean writes(Point point, String path) {
        return point.op() instanceof Op.WriteFile file && file.path().equals(path);
    }

    private static void interrupt(CrossingSite site, Predicate<Point> at) {
        site.fleet.failAlways(at, Fault.exit(1, "interrupted"));
        try (var kha = Built.kha(site.fleet)) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(site.definition))));
        }
        site.fleet.clearFailures();
    }

    /** A first build that has formed etcd, and has no control plane yet. */
    private static CrossingSite withOnlyEtcd() {
        var site = CrossingSite.bare(Layout.EXTERNAL);
        interrupt(site, point -> writes(point, Names.INIT_DOCUMENT));
        assertTrue(site.fleet.host("m3").file(Notes.ETCD_FORMED).exists());
        assertFalse(site.serves());
        return site;
    }

    static void recover(CrossingSite site) {
        new CrossingOperator(site, CrossingCommand.APPLY, Integer.MAX_VALUE, new StringBuilder()).recover();
    }

    static Plan plan(CrossingSite site) {
        return plan(site, CrossingCommand.APPLY);
    }

    private static Plan plan(CrossingSite site, CrossingCommand command) {
        try (var kha = Built.kha(site.fleet)) {
            return command.plan().apply(kha, site);
        }
    }

    static List<String> advice(List<Diagnostic> problems) {
        return problems.stream()
                .flatMap(problem -> CrossingAdvice.in(problem).stream())
                .flatMap(List::stream)
                .map(CrossingAdvice::name)
                .toList();
    }
}
