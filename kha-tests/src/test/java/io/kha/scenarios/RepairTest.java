package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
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
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Fix;
import io.kha.Gate;
import io.kha.Health.State;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Metrics;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts go out for repair, and come back. */
class RepairTest {
    private static final Cluster SMALL = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.2")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.21"), Host.of("w2", "10.0.0.22"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private SimulatedFleet fleet = Built.fleet(SMALL);
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster built(String layout) {
        var three = SMALL.with(
                c -> c.masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                        .endpoint(Endpoint.vip("10.0.0.10")));
        var cluster = switch (layout) {
            case "init" -> InitLayout.of(three);
            case "stacked" -> three.with(c -> c.etcd(Etcd.stacked()));
            case "binaries" -> three.with(c -> c.binaries(Binaries.units()).programs(Built.PROGRAMS));
            default -> three;
        };
        kha.close();
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        return cluster;
    }

    private static Cluster out(Cluster cluster, String... hosts) {
        return cluster.with(c -> c.outForRepair(hosts));
    }

    private static Cluster newer(Cluster cluster) {
        return cluster.with(c -> c.kubernetes("1.36.2"));
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private Plan apply(Cluster wanted) {
        var plan = kha.plan(wanted);
        kha.apply(confirmed(Plan.read(wanted, plan.toJson()))).orThrow();
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
        var report = kha.verify(wanted);
        boolean spareIsOut = wanted.outForRepair().stream()
                .anyMatch(it ->
                        wanted.masters().contains(it) || wanted.etcdMembers().contains(it));
        assertEquals(
                spareIsOut ? State.DEGRADED : State.HEALTHY,
                report.health().orElseThrow().state(),
                report::toString);
        assertTrue(report.findings().stream().noneMatch(Diagnostic::isError), report::toString);
        return plan;
    }

    private Doc node(String name) {
        return Doc.parse(fleet.ask("GET", "/api/v1/nodes/" + name, "", "").body());
    }

    private boolean isCordoned(String name) {
        return node(name).text("spec", "unschedulable").equals("true");
    }

    private void cordon(String name, boolean on) {
        fleet.ask(
                "PATCH",
                "/api/v1/nodes/" + name,
                "application/merge-patch+json",
                "{\"spec\":{\"unschedulable\":" + on + "}}");
    }

    private void barePod() {
        fleet.ask(
                "POST",
                "/api/v1/namespaces/default/pods",
                "application/json",
                "{apiVersion: v1, kind: Pod, metadata: {name: bare, labels: {app: a}}, spec: {nodeName: w1, containers: [{name: a, image: a}]}}");
    }

    private void switchOff(String name) {
        fleet.crash(fleet.host(name));
        fleet.advance(Duration.ofMinutes(6));
    }

    private void reinstall(String name) {
        var host = fleet.host(name);
        List.of("/etc/kubernetes", "/etc/kha", "/etc/cni/net.d", "/var/lib/kha", "/var/lib/etcd", "/var/lib/kubelet")
                .forEach(host::delete);
        host.below("/etc/systemd/system").stream()
                .filter(path -> path.contains("kha"))
                .forEach(host::delete);
        fleet.boot(host);
    }

    /** Lets the operations with these words fail, until the result is set to false. */
    private AtomicBoolean failing(String host, String words) {
        var on = new AtomicBoolean(true);
        fleet.failAlways(
                point -> on.get()
                        && point.host().equals(host)
                        && point.op() != null
                        && point.op().describe().contains(words),
                Fault.exit(1, "broken"));
        return on;
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries"})
    @TakesTurns
    void aWorkerMissesAnUpgradeAndGetsPodsOnlyAtTheNewVersion(String layout) {
        var cluster = built(layout);
        barePod();
        var broken = failing("w1", "");
        says(kha.verify(out(cluster, "w1")), "has not been drained");
        var plan = apply(out(cluster, "10.0.0.21"));
        says(plan.destroys(), "default/bare");
        says(plan.summary(), "drains w1");
        assertEquals(
                404,
                fleet.ask("GET", "/api/v1/namespaces/default/pods/bare", "", "").status());

        apply(out(newer(cluster), "w1"));
        assertEquals("v1.35.2", node("w1").text("status", "nodeInfo", "kubeletVersion"));
        broken.set(false);

        var updated = newer(cluster).with(c -> c.maintenance(m -> m.hostUpdate("next")));
        var update = failing("w1", "reboot");
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(updated))));
        assertEquals("v1.36.2", node("w1").text("status", "nodeInfo", "kubeletVersion"));
        assertTrue(isCordoned("w1"));
        update.set(false);
        Converged.to(kha, updated);
    }

    @Test
    void aDeadWorkerIsCordonedAndComesBackInstalledAnew() {
        switchOff("w1");
        var out = out(newer(SMALL), "w1");
        says(apply(out).problems(), "only cordoned");
        assertTrue(isCordoned("w1"));
        var status = kha.status(out);
        assertTrue(status.complete(), status::toString);
        says(status, "1 out for repair");
        says(status.toJson(), "\"outForRepair\" : true");
        var metrics = Metrics.of(status).toString();
        says(metrics, "kha_host_out_for_repair{cluster=\"prod\",host=\"w1\"} 1");
        assertFalse(metrics.contains("reachable{cluster=\"prod\",host=\"w1\"}"), metrics);

        kha.apply(confirmed(kha.plan(newer(SMALL), Absent.hosts("w1")))).orThrow();
        assertTrue(isCordoned("w1"));
        reinstall("w1");
        Converged.to(kha, newer(SMALL));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries"})
    @TakesTurns
    void aMasterGoesOutAndNothingRisksTheQuorum(String layout, @TempDir Path folder) throws Exception {
        var cluster = built(layout);
        var out = out(cluster, "m1");
        apply(out);
        var status = kha.status(out);
        assertTrue(status.complete(), status::toString);
        var flags = out.with(c -> c.etcd(cluster.etcd().extraArgs(Map.of("snapshot-count", "5000"))));
        says(kha.plan(newer(out)).postponed(), "an upgrade needs all masters, but m1 is out for repair");
        says(kha.plan(flags).postponed(), "m1 is out for repair");
        says(assertThrows(KhaException.class, () -> kha.drill(out)), "m1 is out for repair");

        switchOff("m1");
        assertTrue(apply(out).isUpToDate());
        says(kha.verify(out).findings(), "one more failure stops etcd");
        kha.takeOver(out);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(out, backup);
        says(kha.planRestore(out, backup).errors(), "m1 is out for repair");
        reinstall("m1");
        Converged.to(kha, cluster);

        switchOff("m2");
        says(kha.plan(out, Absent.hosts("m2")).errors(), "too few reachable members");
    }

    @Test
    void theGatesOfARepairedNodeRunWhenItTakesPodsAgain() {
        var broken = new AtomicBoolean(true);
        var passed = new ArrayList<String>();
        fleet.program("synced", (host, _, _) -> {
            if (host.name().equals("w1") && (isCordoned("w1") || broken.get())) {
                return Program.failed(1, "degraded");
            }
            passed.add(host.name());
            return Program.ok("");
        });
        var gate = Gate.command("synced").timeout(Duration.ofSeconds(10));
        var gated = newer(SMALL).with(c -> c.maintenance(m -> m.afterReturn(gate)));
        says(kha.apply(confirmed(kha.plan(gated))), "degraded");
        var updated = gated.with(c -> c.maintenance(m -> m.beforeDrain(gate).hostUpdate("next")));
        says(apply(out(updated, "w1")).problems(), "beforeDrain do not run");

        says(kha.apply(confirmed(kha.plan(updated))), "repair/ended", "degraded");
        broken.set(false);
        passed.clear();
        Converged.to(kha, updated);
        assertEquals(List.of("w1"), passed);
    }

    @Tag("slow")
    @Test
    void aWorkerMakesUpForTwoUpgrades() {
        var newest = SMALL.with(c -> c.kubernetes("1.37.0"));
        apply(out(newer(SMALL), "w1"));
        apply(out(newest, "w1"));
        Converged.to(kha, newest);
    }

    @Test
    void theEndOfARepairUncordons_andRevertsNothing() {
        apply(out(SMALL, "w1"));
        var summary = apply(SMALL).summary();
        says(summary, "Effects:  uncordons w1");
        assertFalse(summary.contains("Reverts"), summary);
    }

    @Test
    void theUsersCordonStays() {
        cordon("w1", true);
        apply(out(SMALL, "w1"));
        says(apply(SMALL).diff(), "a cordon that is not kha's stays", "Effects:  no drain");
        assertTrue(isCordoned("w1"));
    }

    @Test
    void aNodeIsDrainedAgainOnlyIfItWasUncordoned() {
        var out = out(SMALL, "w1");
        apply(out);
        barePod();
        assertTrue(kha.plan(out).isUpToDate());
        cordon("w1", false);
        says(apply(out).destroys(), "default/bare");
    }

    @Test
    void anUpgradeGoesOnWithoutTheNodeOnWhichItFailed() {
        var broken = failing("w1", "is Ready");
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(newer(SMALL)))));
        assertTrue(isCordoned("w1"));
        apply(out(newer(SMALL), "w1"));
        broken.set(false);
        Converged.to(kha, newer(SMALL));
    }

    @Test
    void aDrainThatFailedCanBeTakenBackOrFinished() {
        var out = out(SMALL, "w1");
        var blocked = failing("m1", "evict");
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(out))));
        Converged.to(kha, SMALL);
        blocked.set(false);
        Converged.stumblingEverywhere(kha, fleet, kha.plan(out), _ -> true);
        assertTrue(kha.plan(out).isUpToDate());
    }

    @Test
    void aNodeThatDiesBeforeItsDrainEndsIsOnlyCordonedByTheNextApply() {
        barePod();
        var out = out(SMALL, "w1");
        failing("m1", "evict");
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(out))));
        switchOff("w1");
        says(apply(out).problems(), "only cordoned");
        fleet.boot(fleet.host("w1"));
        Converged.to(kha, SMALL);
    }

    @Test
    void aBudgetThatNeverAllowsTheDrainIsRefused() {
        barePod();
        fleet.ask(
                "POST",
                "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
                "application/json",
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: strict}, spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}");
        says(kha.plan(out(SMALL, "w1")).errors(), "strict");
    }

    @Test
    void nodesGoOutOneAtATime() {
        says(kha.plan(out(SMALL, "w1", "w2")).errors(), "at the same time");
        apply(out(SMALL, "w1"));
        var swapped = kha.plan(out(SMALL, "w2"));
        says(swapped.errors(), "finish their repair first");
        says(
                swapped.diagnostics().stream()
                        .flatMap(it -> it.remedies().stream())
                        .map(Fix::actions)
                        .toList(),
                "remove-hosts [w2]");
        says(apply(out(SMALL, "w1", "w2")).problems(), "no other worker");
        Converged.to(kha, SMALL);
    }

    @Test
    void aRotationIsRefusedAndAResetReachesTheHost() {
        var out = out(SMALL, "w1");
        apply(out);
        says(kha.planRotation(out, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA).errors(), "w1 is out for repair");
        assertTrue(
                kha.planReset(out).steps().stream().anyMatch(step -> step.host().equals("w1")));
        kha.apply(kha.planHostReset(out, "w1")).orThrow();
        assertEquals(List.of(), apply(out).steps());
        Converged.to(kha, SMALL);
    }

    @Test
    void aRestoreLeavesTheDrainToTheNextApply(@TempDir Path folder) throws Exception {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(SMALL, backup);
        var out = out(SMALL, "w1");
        apply(out);
        kha.apply(kha.planRestore(out, backup)).orThrow();
        apply(out);
        assertTrue(isCordoned("w1"));
        says(kha.planUndoRestore(out).problems(), "restore: ", "can keep its old pods on all nodes");
    }

    @Test
    void badNamesAreRefused() {
        says(assertThrows(InvalidClusterException.class, () -> out(SMALL, "w3")), "is not a master, a worker");
        says(assertThrows(InvalidClusterException.class, () -> out(SMALL, "m1")), "no quorum");
    }
}
