package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Wording;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a cluster in its life, on simulated hosts with the whole recipe. */
class KeptClusterTest {
    private final List<Host> masters = Hosts.range("10.0.0.1", 5);
    private final List<Host> workers = Hosts.range("10.0.0.11", 5);
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(masters.subList(0, 3))
                    .workers(workers.subList(0, 2))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private Cluster newer = cluster.with(c -> c.kubernetes("1.36.3"));
    private final List<Host> hosts =
            cluster.with(c -> c.masters(masters).workers(workers)).hosts();
    private SimulatedFleet fleet;
    private Kha kha;

    private void layout(String layout) {
        cluster = InitLayout.inCase(layout, cluster);
        newer = InitLayout.inCase(layout, newer);
    }

    /** Starts with hosts that have this cluster. */
    private void given(Cluster built) {
        fleet = Built.fleet(built, hosts);
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    /** Applies a definition by a saved plan; then nothing is left to do or to find. Returns the plan. */
    private Plan become(Cluster wanted) {
        fleet.forget();
        return Converged.to(kha, wanted);
    }

    @Test
    void theCommandIsToldTheKeyForAFailedPreflightCheck(@TempDir Path folder) throws IOException {
        given(cluster);
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("kubeadm upgrade"),
                Fault.exit(1, "[ERROR CoreDNSMigration]: unknown plugin"));
        var plan = kha.plan(Definition.read(
                Files.writeString(folder.resolve("cluster.yaml"), Definition.toYaml(newer)), Wording.COMMAND));
        var remedy = assertInstanceOf(Outcome.Failed.class, kha.apply(plan))
                .failure()
                .remedy();
        assertTrue(remedy.contains("`kubeadm: {ignorePreflight: [CoreDNSMigration]}`"), remedy);
    }

    private static void refuses(Plan plan, String words) {
        assertTrue(plan.errors().toString().contains(words), plan::diff);
    }

    private SimulatedHost host(Host host) {
        return fleet.host(host.name());
    }

    private List<String> done(String pattern) {
        return fleet.log().stream()
                .map(Object::toString)
                .filter(Pattern.compile(pattern).asPredicate())
                .toList();
    }

    /** The number of nodes in a step, each time that a node begins it. */
    private List<Integer> atOnce(Plan plan, String step) {
        var out = new HashSet<String>();
        var counts = new ArrayList<Integer>();
        fleet.failAlways(
                point -> {
                    if (point.op() != null && point.op().describe().contains("script drain") && out.add(point.host())) {
                        counts.add(out.size());
                    }
                    return false;
                },
                Fault.exit(1, ""));
        kha.apply(confirmed(plan), event -> {
                    if (event instanceof Event.Proven p && p.step().equals(step)) {
                        out.remove(p.host());
                    }
                })
                .orThrow();
        return counts;
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    void controlPlanesAreUpgradedBeforeAnyKubelet(String layout) {
        layout(layout);
        given(cluster);
        become(newer);
        var order = done("kubeadm upgrade|script drain");
        assertTrue(
                order.get(0).contains("upgrade apply v1.36.3")
                        && order.get(2).contains("upgrade node")
                        && order.get(3).contains("script drain"),
                order::toString);
    }

    @Test
    void workersGoInBatchesAfterAFirstOne() {
        given(cluster.with(c -> c.workers(workers)));
        var plan = kha.plan(newer.with(c -> c.workers(workers).maintenance(m -> m.maxUnavailable("50%"))));
        var counts = atOnce(plan, "upgrade/kubelet");
        assertEquals(List.of(1, 1, 1, 1, 1, 2), counts.subList(0, 6));
        assertEquals(2, Collections.max(counts));
    }

    @Test
    @TakesTurns
    void anAbsentWorkerLetsNoTwoGoAtOnce() {
        given(cluster.with(c -> c.workers(workers)));
        fleet.crash(host(workers.get(1)));
        var plan = kha.plan(
                newer.with(c -> c.workers(workers)), Absent.hosts(workers.get(1).name()));
        assertEquals(Collections.nCopies(7, 1), atOnce(plan, "upgrade/kubelet"));
    }

    @Test
    void anOperatorsCordonStays() {
        given(cluster);
        var node = "/api/v1/nodes/" + workers.getFirst().name();
        fleet.ask("PATCH", node, "application/merge-patch+json", "{spec: {unschedulable: true}}");
        kha.apply(kha.plan(newer)).orThrow();
        assertTrue(fleet.ask("GET", node, "", "").body().contains("\"unschedulable\":true"));
    }

    @Test
    @TakesTurns
    void upgradesThatCannotWorkAreRefused() {
        given(cluster);
        refuses(kha.plan(cluster.with(c -> c.kubernetes("1.37.0"))), "upgrade to 1.36 first");
        refuses(kha.plan(cluster.with(c -> c.kubernetes("1.34.5"))), "the only way to downgrade");
        fleet.ask(
                "POST",
                "/apis/policy/v1/namespaces/kube-system/poddisruptionbudgets",
                "application/json",
                "{metadata: {name: dns}, spec: {selector: {matchExpressions: [{key: k8s-app, operator: In, values: [kube-dns]}]}}, status: {expectedPods: 2, desiredHealthy: 2}}");
        refuses(kha.plan(newer), "kube-system/dns will block the drain");
        refuses(kha.plan(newer), "the PDB never allows an eviction");
        assertEquals("prod: no changes", kha.plan(cluster).toString());
        fleet.crash(host(masters.get(2)));
        Converged.postponed(kha.plan(newer, Absent.hosts(masters.get(2).name())), "an upgrade needs all masters");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void dockerIsLeftOnTheWayTo124() {
        given(cluster.with(c -> c.kubernetes("1.23.17")));
        become(cluster.with(c -> c.kubernetes("1.24.17")));
        assertEquals(Map.of(), HostParts.of(host(masters.getFirst())).containers.launches());
        assertFalse(fleet.ask("GET", "/api/v1/nodes", "", "").body().contains("docker://"));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @CsvSource({"init, 1.35.6", "external, 1.35.6", "external, 1.20.2"})
    @TakesTurns
    void mastersComeAndGo(String layout, String version) {
        var base = InitLayout.inCase(
                layout, cluster.with(c -> c.kubernetes(version).network(Cni.bridge("10.244.0.0/16"))));
        given(base.with(c -> c.masters(masters.get(0))));
        for (int count : List.of(3, 5)) {
            become(base.with(c -> c.masters(masters.subList(0, count))));
        }
        become(base.with(c -> c.masters(masters.subList(2, 5)).leaving(masters.subList(0, 2))));
        become(base.with(c -> c.masters(masters.get(4)).leaving(masters.subList(2, 4))));
        var last = base.with(c -> c.masters(masters.get(4)));
        assertEquals(last.warnings(), kha.plan(last).problems());
        refuses(
                kha.plan(base.with(c -> c.masters(masters.get(0)).leaving(List.of(masters.get(4))))),
                "would destroy the cluster");
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void aDeadFounderIsReplacedAndResetWhenItComesBack(String layout) {
        layout(layout);
        given(cluster);
        var founder = host(masters.getFirst());
        fleet.crash(founder);
        var replaced = cluster.with(c -> c.masters(masters.subList(1, 4)).leaving(founder.address()));
        assertTrue(become(replaced).diff().contains("neither drained nor reset"));
        fleet.boot(founder);
        become(replaced);
        assertEquals(List.of(), founder.below("/etc/kubernetes"));
    }

    @Tag("slow")
    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void aMasterThatDiesInAnUpgradeIsReplaced(String layout) {
        layout(layout);
        given(cluster);
        fleet.failAt(
                point -> point.host().equals(masters.get(1).name())
                        && point.op() != null
                        && point.op().describe().contains("upgrade node"),
                Fault.exit(1, "the disk is broken"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(newer)));
        fleet.crash(host(masters.get(1)));
        become(newer.with(
                c -> c.masters(masters.get(0), masters.get(2), masters.get(3)).leaving(List.of(masters.get(1)))));
        assertTrue(done("delete the node|kubeadm upgrade").getFirst().contains("delete the node"));
    }

    @Test
    void membersAreNotReplacedWithoutAQuorum() {
        given(cluster);
        masters.subList(0, 2).forEach(master -> fleet.crash(host(master)));
        var plan = kha.plan(cluster.with(c -> c.masters(masters.subList(2, 5)).leaving(masters.subList(0, 2))));
        refuses(plan, "etcd has no quorum");
        assertEquals(ErrorCode.ETCD_QUORUM, ErrorCode.likelyCause(plan.diagnostics()), plan.diagnostics()::toString);
        assertEquals(
                ErrorCode.HOST_UNREACHABLE,
                ErrorCode.likelyCause(kha.plan(cluster).diagnostics()));
    }

    @Test
    void aLeavingHostOfAnotherClusterIsLeftAlone() {
        given(cluster);
        var smaller = cluster.with(c -> c.workers(workers.get(0)).leaving(List.of(workers.get(1))));
        become(smaller);
        host(workers.get(1)).write("/var/lib/kha/cluster", "other\n");
        assertEquals("prod: no changes", kha.plan(smaller).toString());
    }

    @Test
    void onlyAnUpgradeNamesNodesThatJoinedByACommand() {
        given(cluster);
        fleet.ask("POST", "/api/v1/nodes", "application/json", "{metadata: {name: far}}");
        assertEquals(List.of(), kha.plan(cluster).problems());
        assertTrue(kha.plan(newer).problems().toString().contains("kha did not join: far"));
    }

    @ParameterizedTest
    @CsvSource({"init, 350", "external, 350", "external, 400"})
    @TakesTurns
    void certificatesAreRenewed(String layout, int days) {
        layout(layout);
        given(cluster);
        fleet.advance(Duration.ofDays(days));
        fleet.forget();
        kha.apply(Plan.read(cluster, kha.plan(cluster).toJson())).orThrow();
        Converged.afterAnOutage(kha, fleet, cluster);
        assertEquals(3, done("certs renew").size());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void hostsAreUpdatedOnceForEachName(String layout) {
        layout(layout);
        given(cluster.with(c -> c.maintenance(m -> m.hostUpdate("2026-11"))));
        assertEquals(List.of(), done("script drain"));
        fleet.hosts().forEach(host -> host.write("/run/reboot-required", ""));
        become(cluster.with(c -> c.maintenance(m -> m.hostUpdate("2026-12"))));
        assertTrue(cluster.hosts().stream()
                .noneMatch(host -> host(host).file("/run/reboot-required").exists()));
    }

    @Test
    void aSavedResetDoesNotWipeAHostThatHasJoinedAgain() {
        given(cluster);
        var plan = kha.planHostReset(cluster, workers.getFirst().name());
        assertEquals(List.of(), plan.problems());
        var saved = plan.toJson();
        kha.apply(confirmed(Plan.read(cluster, saved))).orThrow();
        fleet.advance(java.time.Duration.ofDays(1)); // within a day, a simulated host gets the same certificate
        become(cluster);
        fleet.forget();
        var again = kha.apply(confirmed(Plan.read(cluster, saved)));
        assertTrue(again.toString().contains("has changed since the plan was saved"), again::toString);
        assertEquals(List.of(), fleet.log());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSavedResetGoesOnInTheMiddleOfAHost(boolean whole) {
        given(cluster);
        var worker = workers.getFirst().name();
        var saved = (whole ? kha.planReset(cluster) : kha.planHostReset(cluster, worker)).toJson();
        fleet.failAlways(
                point -> point.op() instanceof Op.Remove file && file.path().endsWith("/kha/identity"),
                Fault.exit(1, "busy"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(Plan.read(cluster, saved))));
        fleet.clearFailures();
        kha.apply(confirmed(Plan.read(cluster, saved))).orThrow();
        assertFalse(fleet.host(worker).file("/var/lib/kha/cluster").exists());
        assertFalse(fleet.host(worker).file("/var/lib/kha/reset-begun").exists());
    }

    @Test
    void anApplyThatTakesAHostBackEndsItsSavedReset() {
        given(cluster);
        var saved = kha.planHostReset(cluster, workers.getFirst().name()).toJson();
        fleet.failAlways(
                point -> point.op() instanceof Op.Remove file && file.path().endsWith("/kha/identity"),
                Fault.exit(1, "busy"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(Plan.read(cluster, saved))));
        fleet.clearFailures();
        fleet.advance(java.time.Duration.ofDays(1));
        become(cluster);
        fleet.forget();
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(Plan.read(cluster, saved))));
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void aResetDuringARotationLetsTheHostJoinAgain() {
        given(cluster);
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.FRONT_PROXY_CA))
                .orThrow();
        var plan = kha.planHostReset(cluster, workers.getFirst().name());
        assertEquals(List.of(), plan.errors());
        kha.apply(plan).orThrow();
        kha.apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), kha.planRotation(cluster, Rotation.ISSUE_NEW).errors());
    }

    @Test
    void anOldDefinitionIsToldOfTheHostsThatItLacks() {
        given(cluster);
        var old = cluster.with(c -> c.masters(masters.getFirst()));
        var problems = kha.planReset(old).problems().toString();
        assertTrue(problems.contains("they keep running: 10.0.0.2, 10.0.0.3"), problems);
        refuses(kha.plan(old.with(c -> c.kubernetes("1.36.3"))), "add all masters to the definition");
    }

    @Test
    void aSingleMasterGetsItsEndpointAndFurtherMastersByOneApply() {
        given(Cluster.of(
                "prod",
                c -> c.kubernetes("1.35.6")
                        .masters(masters.getFirst())
                        .workers(workers.subList(0, 2))
                        .network(cluster.network())
                        .programs(cluster.programs())));
        assertTrue(become(cluster)
                .problems()
                .toString()
                .contains("the API is unavailable while the only apiserver restarts"));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void hostsAndClustersAreReset(String layout) {
        layout(layout);
        given(cluster);
        refuses(kha.planHostReset(cluster, masters.getFirst().name()), "the host is an etcd member");
        kha.apply(confirmed(Plan.read(
                        cluster,
                        kha.planHostReset(cluster, workers.getFirst().name()).toJson())))
                .orThrow();
        assertEquals(
                404,
                fleet.ask("GET", "/api/v1/nodes/" + workers.getFirst().name(), "", "")
                        .status());
        become(cluster);
        fleet.cut(host(workers.getFirst()));
        refuses(kha.planReset(cluster), "planReset(cluster, ");
        fleet.heal(host(workers.getFirst()));
        assertTrue(kha.planReset(cluster).summary().contains("destroys the cluster"));
        kha.apply(kha.planReset(cluster)).orThrow();
        assertTrue(kha.planReset(cluster).isEmpty());
        assertEquals(List.of(), host(masters.getFirst()).below("/var/lib/etcd"));
        become(newer);
    }
}
