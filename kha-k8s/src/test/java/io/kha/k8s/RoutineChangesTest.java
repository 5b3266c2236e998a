package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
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
        kha.apply(Plan.read(cluster, kha.plan(cluster).toJson())).orThrow();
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
                kha.rotate(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA));
    }

    @Test
    void anEmptyDirCanBeAccepted_andOneInMemoryIsNoLoss() {
        evictions("{}").forEach(plan -> losesOnly(Loss.EMPTY_DIR, plan));
        evictions("{medium: Memory}").forEach(plan -> assertEquals(List.of(), plan.destroys()));
    }

    @Test
    void aRenamedConfigMapAndAScaledDeploymentCanBeAccepted() {
        var objects =
                WEB.formatted("") + "{apiVersion: v1, kind: ConfigMap, metadata: {name: old, namespace: default}}";
        var cluster = applied(with(objects));
        losesOnly(Loss.OBJECT, kha.plan(with(objects.replace("old", "new"))));
        fleet.ask(
                "PATCH",
                "/apis/apps/v1/namespaces/default/deployments/web?fieldManager=kubectl",
                "application/merge-patch+json",
                "{spec: {replicas: 5}}");
        losesOnly(Loss.CHANGE_BY_HAND, kha.plan(cluster.with(c -> c.workers(W1, W2, W3))));
    }

    @Test
    void anAcceptedPdbRefusesNoPlan_butStillGuardsItsPods() {
        var cluster = applied(with(WEB.formatted("") + """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: default}
                spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
                """)).with(c -> c.outForRepair("w1"));
        says(kha.plan(cluster).errors(), "acceptPdbs(List.of(\"default/web\"))");
        var plan = kha.plan(cluster.with(c -> c.maintenance(m -> m.acceptPdbs(List.of("default/web")))));
        assertEquals(List.of(), plan.errors());
        says(kha.apply(plan), "the eviction is refused");
    }

    private Cluster inRepair(boolean chart, String objects) throws IOException {
        var cluster = with(objects).with(c -> c.outForRepair("w1"));
        var web = Files.createDirectories(folder.resolve("web/templates")).getParent();
        Files.writeString(web.resolve("Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0}");
        Files.writeString(web.resolve("templates/all.yaml"), objects);
        var addons = Addons.of(Chart.of("web", web).namespace("default").timeout(LIMIT))
                .helm(Files.writeString(folder.resolve("helm"), "#!/bin/sh\n"));
        return chart ? cluster.with(c -> c.addons(addons)) : cluster;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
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
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(broken))), "availableReplicas is 0 of 2");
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
                """;
        fleet.crash(fleet.host("w1"));
        fleet.advance(Duration.ofMinutes(6));
        var cluster = inRepair(false, job.formatted(ON_W1));
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(cluster))), "not Complete");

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
