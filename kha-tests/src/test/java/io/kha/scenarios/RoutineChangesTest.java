package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Cancellation;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.step.Deferred;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an unattended job may accept, and what it must not overlook. */
class RoutineChangesTest {
    private static final Host W1 = Host.of("w1", "10.0.0.21");
    private static final Host W2 = Host.of("w2", "10.0.0.22");
    private static final Host W3 = Host.of("w3", "10.0.0.23");
    private static final Host M1 = Host.of("m1", "10.0.0.1");
    private static final Cluster CLUSTER = Cluster.of(
            "prod", c -> InitLayout.set(c.kubernetes("1.36.4").masters(M1).workers(W1, W2)));
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String ON_W1 = "nodeSelector: {kubernetes.io/hostname: w1}";
    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/web";
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: old, namespace: default}}";
    private static final String PDB = """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: web, namespace: default}
            spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
            """;
    private static final String WEB = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers: [{name: web, image: web}]
                  %s
            ---
            """;

    private final SimulatedFleet fleet = Built.fleet(CLUSTER, List.of(M1, W1, W2, W3));
    private final Kha kha = Built.kha(fleet);

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster with(String objects) {
        return CLUSTER.with(c -> c.addons(Addons.of(Manifests.of("web", objects).timeout(LIMIT))));
    }

    private Cluster applied(Cluster cluster) {
        kha.apply(confirmed(Plan.read(cluster, kha.plan(cluster).toJson()))).orThrow();
        return cluster;
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private static void losesOnly(String kind, Plan plan) {
        var saved = Plan.read(plan.cluster(), plan.toJson());
        assertEquals(List.of(), saved.errors());
        assertFalse(saved.destroysBeyond(Loss.POD).isEmpty(), plan::diff);
        assertEquals(List.of(), saved.destroysBeyond(kind));
    }

    private List<Plan> evictions(String emptyDir) {
        var cluster = applied(with(WEB.formatted("volumes: [{name: tmp, emptyDir: " + emptyDir + "}]")));
        return List.of(
                kha.plan(cluster.with(c -> c.maintenance(m -> m.hostUpdate("now")))),
                kha.plan(cluster.with(c -> c.outForRepair("w1"))),
                kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA));
    }

    @Test
    void anEmptyDirCanBeAccepted_andOneInMemoryIsNoLoss() {
        evictions("{}").forEach(plan -> losesOnly(Loss.EMPTY_DIR, plan));
        evictions("{medium: Memory}").forEach(plan -> assertEquals(List.of(), plan.destroys()));
    }

    @Test
    void aRenamedConfigMapAndAScaledDeploymentCanBeAccepted() {
        var objects = WEB.formatted("") + MAP;
        var cluster = applied(with(objects));
        losesOnly(Loss.OBJECT, kha.plan(with(objects.replace("old", "new"))));
        editWeb("{replicas: 5}");
        losesOnly(Loss.CHANGE_BY_HAND, kha.plan(cluster));
    }

    private void editWeb(String spec) {
        var patch = "{spec: " + spec + "}";
        assertTrue(fleet.ask("PATCH", DEPLOYMENT + "?fieldManager=kubectl", "application/merge-patch+json", patch)
                .found());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void aJoinLeavesAScaledAddonAlone_alsoWhenItIsResumed(boolean chart) throws IOException {
        var grown = applied(addon(chart, WEB.formatted(""))).with(c -> c.workers(W1, W2, W3));
        editWeb("{replicas: 5}");
        var plan = kha.plan(grown);
        assertEquals(List.of(), plan.destroys());
        says(plan.postponed(), "(waiting: add-on web)");
        assertEquals(List.of((chart ? "chart" : "manifests") + "-objects/web"), waiting(plan));

        var stop = Cancellation.create();
        var first = kha.apply(
                confirmed(plan),
                event -> {
                    if (event instanceof Event.Proven && event.step().equals("kubeadm/join")) {
                        stop.cancel();
                    }
                },
                stop);
        var rest = assertInstanceOf(Outcome.Cancelled.class, first).remaining();
        assertFalse(rest.isEmpty());
        for (var saved : List.of(plan, rest)) {
            says(kha.apply(confirmed(Plan.read(grown, saved.toJson()))), "the rest is postponed");
        }
        assertTrue(fleet.ask("GET", "/api/v1/nodes/w3", "", "").found());
        says(fleet.ask("GET", DEPLOYMENT, "", "").body(), "\"replicas\":5");
        losesOnly(Loss.CHANGE_BY_HAND, kha.plan(grown));
        assertTrue(kha.plan(applied(grown)).isUpToDate());
    }

    @Test
    void onlyAnEditedAddonThatIsNotReadyHoldsUpLaterOnes() {
        var web = applied(with(WEB.formatted(ON_W1))).addons().all().getFirst();
        var grown = CLUSTER.with(c -> c.workers(W1, W2, W3).addons(Addons.of(web, Manifests.of("later", MAP))));
        editWeb("{replicas: 5}");
        assertEquals(List.of("manifests-objects/web"), waiting(kha.plan(grown)));
        editWeb("{template: {spec: {nodeSelector: {kubernetes.io/hostname: mistyped}}}}");
        var plan = kha.plan(grown);
        assertEquals(List.of("manifests-objects/web", "manifests-ready/web", "manifests/later"), waiting(plan));
        says(kha.apply(confirmed(plan)), "(waiting: add-on web, add-on later)");
    }

    private static List<String> waiting(Plan plan) {
        return PlanInternals.origin(plan).agenda().postponed().stream()
                .map(Deferred::saved)
                .toList();
    }

    @Test
    void noAddonIsRemovedWhileItsReplacementWaits() {
        var web = with(WEB.formatted(ON_W1)).addons().all().getFirst();
        applied(CLUSTER.with(c -> c.addons(Addons.of(web, Manifests.of("former", MAP)))));
        editWeb("{template: {spec: {nodeSelector: {kubernetes.io/hostname: mistyped}}}}");
        var next = Manifests.of("next", MAP.replace("old", "new"));
        var plan = kha.plan(CLUSTER.with(c -> c.workers(W1, W2, W3).addons(Addons.of(web, next))));
        assertEquals(List.of(), plan.postponed());
        says(plan.diff(), "manifests/next");
    }

    @Test
    void aJoinPostponesNeitherAMissingObjectNorHelm() throws IOException {
        var grown = applied(addon(true, WEB.formatted("") + MAP)).with(c -> c.workers(W1, W2, W3));
        editWeb("{replicas: 5}");
        fleet.ask("DELETE", "/api/v1/namespaces/default/configmaps/old", "", "");
        losesOnly(Loss.CHANGE_BY_HAND, kha.plan(grown));
        var edited = addon(true, WEB.formatted(ON_W1) + MAP).with(c -> c.workers(W1, W2, W3));
        assertEquals(List.of(), kha.plan(edited).postponed());
    }

    @Test
    void aNewNodeFromBinariesCountsAsAJoin() {
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.4")
                        .masters(M1)
                        .workers(W1)
                        .network(Cni.bridge("10.244.0.0/16"))
                        .binaries(Binaries.units())
                        .addons(with(WEB.formatted("")).addons()));
        var hosts = Built.fleet(cluster, List.of(M1, W1, W2));
        hosts.ask(
                "PATCH", DEPLOYMENT + "?fieldManager=kubectl", "application/merge-patch+json", "{spec: {replicas: 5}}");
        try (var other = Built.kha(hosts)) {
            says(other.plan(cluster.with(c -> c.workers(W1, W2))).postponed(), "leaves it unchanged while hosts join");
        }
    }

    @Test
    void aJoinGetsThePodNetworkAsDefined() {
        var agent = WEB.formatted("hostNetwork: true\n      tolerations: [{operator: Exists}]")
                .replace("Deployment", "DaemonSet")
                .replace("replicas: 2", "minReadySeconds: 1")
                .replace("web", "cilium");
        var cluster =
                CLUSTER.with(c -> c.workers(W1).network(Cni.install("10.244.0.0/16", Manifests.of("net", agent))));
        var hosts = Built.fleet(cluster, List.of(M1, W1, W2));
        hosts.ask(
                "PATCH",
                "/apis/apps/v1/namespaces/default/daemonsets/cilium?fieldManager=kubectl",
                "application/merge-patch+json",
                "{spec: {minReadySeconds: 900}}");
        try (var other = Built.kha(hosts)) {
            losesOnly(Loss.CHANGE_BY_HAND, other.plan(cluster.with(c -> c.workers(W1, W2))));
        }
    }

    @Test
    void aPlanNamesTheHooksThatRunDuringARepair() throws IOException {
        var hook = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s, annotations: {helm.sh/hook: %s}}
                spec: {template: {spec: {containers: [{name: a, image: a}], %s}}}
                ---
                """;
        var hooks = hook.formatted("migrate", "pre-upgrade", ON_W1)
                + hook.formatted("clean", "pre-delete", "restartPolicy: Never");
        applied(addon(true, hooks + MAP));
        assertFalse(kha.plan(inRepair(true, hooks + MAP)).summary().contains("Helm hook"));
        var edited = hooks + WEB.formatted("") + MAP;
        assertFalse(kha.plan(addon(true, edited)).summary().contains("Helm hook"));
        says(kha.plan(inRepair(true, edited)).problems(), "has the hooks Job migrate (fits on no other node)");
        var dropped = kha.plan(CLUSTER.with(c -> c.outForRepair("w1"))).problems();
        assertTrue(dropped.stream().anyMatch(it -> it.what().endsWith("has the hooks Job clean")), dropped::toString);
    }

    @Test
    void anUpgradeWarnsOfAPdbThatWillBlockItsHeldWorkers() {
        var held = applied(with(WEB.formatted("") + PDB)).with(c -> c.maintenance(m -> m.holdWorkers(true)));
        assertFalse(kha.plan(held).summary().contains("PodDisruptionBudget"));
        var plan = kha.plan(held.with(c -> c.kubernetes("1.37.2")));
        assertEquals(List.of(), plan.errors());
        says(plan.problems(), "upgrades the workers, the PodDisruptionBudget default/web will block");
    }

    @Test
    void theCountsOfAFailedUpgradeAddUp() {
        var plan = kha.plan(applied(with(WEB.formatted(ON_W1.replace("w1", "w2")) + PDB))
                .with(c -> c.kubernetes("1.37.2").maintenance(m -> m.acceptPdbs(List.of("default/web")))));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        assertEquals(plan.changes(), failed.changes() + failed.remaining().changes());
    }

    @Test
    void anAcceptedPdbRefusesNoPlan_butStillGuardsItsPods() {
        var cluster = applied(with(WEB.formatted("") + PDB)).with(c -> c.outForRepair("w1"));
        says(kha.plan(cluster).errors(), "acceptPdbs(List.of(\"default/web\"))");
        var plan = kha.plan(cluster.with(c -> c.maintenance(m -> m.acceptPdbs(List.of("default/web")))));
        assertEquals(List.of(), plan.errors());
        says(kha.apply(confirmed(plan)), "the eviction is refused");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlanWarnsOfADaemonSetThatStallsAtANodeThatIsDown(boolean chart) throws IOException {
        var stalls = "can keep its old pods on all nodes";
        var agent = """
                {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent, namespace: default}, spec: {
                  selector: {matchLabels: {app: agent}},
                  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: "agent:1"}]}}}}
                """;
        var edited = agent.replace("agent:1", "agent:2");
        applied(addon(chart, agent));
        assertFalse(kha.plan(addon(chart, edited)).problems().toString().contains(stalls));

        fleet.crash(fleet.host("w1"));
        fleet.advance(Duration.ofMinutes(6));
        assertFalse(kha.plan(inRepair(chart, agent)).problems().toString().contains(stalls));
        says(kha.plan(inRepair(chart, edited)).problems(), stalls);
        if (!chart) {
            var added = kha.plan(inRepair(false, agent + "---\n" + agent.replace("agent", "second")));
            assertFalse(added.problems().toString().contains(stalls), "a new DaemonSet has no old pods");
        }
        says(kha.plan(addon(chart, edited), Absent.hosts("w1")).problems(), stalls);
    }

    private Cluster inRepair(boolean chart, String objects) throws IOException {
        return addon(chart, objects).with(c -> c.outForRepair("w1"));
    }

    private Cluster addon(boolean chart, String objects) throws IOException {
        var cluster = with(objects);
        var web = Files.createDirectories(folder.resolve("web/templates")).getParent();
        Files.writeString(web.resolve("Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0}");
        Files.writeString(web.resolve("templates/all.yaml"), objects);
        var addons = Addons.of(Chart.of("web", web).namespace("default").timeout(LIMIT))
                .helm(Files.writeString(folder.resolve("helm"), "#!/bin/sh\n"));
        return chart ? cluster.with(c -> c.addons(addons)) : cluster;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void aRepairExcusesOnlyThePodsThatNeedItsNode(boolean chart) throws IOException {
        fleet.crash(fleet.host("w1"));
        fleet.advance(Duration.ofMinutes(6));
        var agent = WEB.formatted("tolerations: [{operator: Exists}]")
                .replace("Deployment", "DaemonSet")
                .replace("replicas: 2", "")
                .replace("web", "agent");
        var pinned = applied(inRepair(chart, agent + WEB.formatted(ON_W1)));
        var report = kha.verify(pinned);
        assertTrue(report.healthy(), report::toString);
        says(report.findings(), "numberAvailable is 2 of 3; the missing pods need a node that is out for repair");
        assertTrue(kha.plan(pinned).isUpToDate());

        var broken = inRepair(chart, agent + WEB.formatted("nodeSelector: {disk: mistyped}"));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(broken)))),
                "availableReplicas is 0 of 2");
        assertFalse(kha.verify(broken).healthy());
        assertFalse(kha.plan(broken).isUpToDate());

        // During the wait, the pods turn out to need that node.
        var labelled = new AtomicBoolean();
        fleet.failAlways(
                point -> point.op() instanceof Op.AwaitCondition && !labelled.getAndSet(true) && !labelW1(),
                Fault.exit(1, "w1 has no Node"));
        applied(broken);
        assertTrue(labelled.get());
    }

    private boolean labelW1() {
        var label = "{metadata: {labels: {disk: mistyped}}}";
        return fleet.ask("PATCH", "/api/v1/nodes/w1", "application/merge-patch+json", label)
                .found();
    }

    @Test
    void aJobMayWaitForTheNodeInRepair() throws IOException {
        var job = """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: migrate-20261231, namespace: default}
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}], %s}}}
                """.formatted(ON_W1);
        fleet.crash(fleet.host("w1"));
        fleet.advance(Duration.ofMinutes(6));
        var cluster = inRepair(false, job);
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(cluster)))), "not Complete");

        // Simulated Jobs get no pods.
        var pod = """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: migrate
                  namespace: default
                  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: migrate-20261231, controller: true}]
                spec: {containers: [{name: a, image: a}], %s}
                status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}
                """.formatted(ON_W1);
        assertEquals(
                201,
                fleet.ask("POST", "/api/v1/namespaces/default/pods", "application/json", pod)
                        .status());
        var report = kha.verify(applied(cluster));
        assertTrue(report.healthy(), report::toString);
        says(report.findings(), "not Complete yet; the missing pods need a node that is out for repair");
    }
}
