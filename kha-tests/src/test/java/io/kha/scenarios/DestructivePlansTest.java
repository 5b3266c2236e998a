package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.Plans;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A plan names what it destroys, and an apply destroys nothing else. */
class DestructivePlansTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String SCRATCH = "volumes: [{name: scratch, emptyDir: {}}]";

    private final List<Host> masters =
            List.of(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"));
    private final List<Host> workers = List.of(Host.of("w1", "10.0.0.11"), Host.of("w2", "10.0.0.12"));
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(masters.getFirst())
                    .workers(workers)
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final Cluster updated = cluster.with(c -> c.maintenance(m -> m.hostUpdate("may")));
    private final Cluster smaller = cluster.with(c -> c.workers(workers.get(1)).leaving(workers.subList(0, 1)));
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster.with(c -> c.masters(masters)));
    private final Kha kha = Kha.over(fleet, o -> o.executor(Runnable::run));

    @AfterEach
    void close() {
        kha.close();
    }

    private void build(Cluster defined) {
        var plan = kha.plan(defined);
        assertFalse(plan.isDestructive(), plan::summary);
        kha.apply(confirmed(plan)).orThrow();
    }

    private void create(String list, String name, String metadata, String rest) {
        var answer = fleet.ask(
                "POST", list, "application/json", "{metadata: {name: " + name + ", " + metadata + "}, " + rest + "}");
        assertEquals(201, answer.status(), answer::body);
    }

    private void barePod(String name, String node) {
        create(PODS, name, "", "spec: {nodeName: " + node + "}");
    }

    private void ownedPod(String name, String kind, String owner, String spec) {
        create(
                PODS,
                name,
                "ownerReferences: [{kind: " + kind + ", name: " + owner + ", controller: true}]",
                "spec: {nodeName: w1, " + spec + "}");
    }

    private void workload(String resource, String namespace, String name) {
        create(
                "/apis/apps/v1/namespaces/" + namespace + "/" + resource,
                name,
                "",
                "spec: {replicas: 3, template: {spec: {" + SCRATCH + "}}}");
    }

    private void volume(String name, String spec) {
        create("/api/v1/persistentvolumes", name, "", "spec: {" + spec + "}");
    }

    private static String claimed(String name, String selector) {
        return "claimRef: {namespace: default, name: " + name + "}, nodeAffinity: {required: {nodeSelectorTerms: [{"
                + selector + "}]}}";
    }

    private static List<String> named(Plan plan) {
        return plan.destroysBeyond().stream()
                .map(loss -> loss.kind() + " " + loss.name() + " " + loss.host() + " " + loss.step())
                .toList();
    }

    private static Plan saved(Plan plan) {
        return Plan.read(plan.cluster(), plan.toJson());
    }

    private boolean exists(String pod) {
        return fleet.ask("GET", PODS + "/" + pod, "", "").found();
    }

    private void isRefused(Plan plan, String words) {
        fleet.forget();
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        assertTrue(failed.failure().message().contains(words), failed::toString);
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void leavingMastersAreNamedInEveryView() throws IOException {
        build(cluster.with(c -> c.masters(masters)));
        fleet.host("m3").write("/var/lib/kha/backups/one", "a snapshot");
        var plan = kha.plan(cluster.with(c -> c.leaving(masters.subList(1, 3))));
        assertEquals(List.of("host m2 m2 leaving/reset", "host m3 m3 leaving/reset"), named(plan));
        assertTrue(plan.toString().endsWith("; destroys 2 hosts"), plan::toString);
        var wiped =
                ": the host is wiped: the cluster's keys, files and pods on it are deleted, including etcd's data in /var/lib/etcd";
        for (var text : List.of(plan.summary(), plan.diff())) {
            assertTrue(
                    text.contains("\nDestroys: m2" + wiped + "\n          m3" + wiped
                            + " and the snapshots in /var/lib/kha/backups\n"),
                    text);
        }
        assertTrue(
                plan.diff().contains("\n- leaving/reset  on m2") && plan.diff().contains("\n~ leaving/drained  on m2"),
                plan::diff);
        assertEquals(
                List.of("m2", "m3"),
                JSON.readTree(plan.toJson()).path("destroys").findValuesAsString("name"));
        assertEquals(plan.destroys(), saved(plan).destroys());
        assertEquals(
                plan.destroys(),
                Plans.of(cluster, plan.steps(), List.of(), 0, List.of()).destroys());
    }

    @Test
    void aResetOfTheClusterNamesOnlyHostsThatBelongToIt() {
        build(cluster);
        var plan = kha.planReset(cluster.with(c -> c.masters(masters)));
        assertEquals(
                List.of("host m1 m1 destroy/cluster", "host w1 w1 destroy/cluster", "host w2 w2 destroy/cluster"),
                named(plan));
        assertEquals(
                List.of(true, false, false),
                plan.destroys().stream()
                        .map(loss -> loss.what().contains("etcd"))
                        .toList());
    }

    @Test
    void aResetOfAHostNamesItsPodsAndVolumes() {
        build(cluster);
        barePod("debug", "w1");
        barePod("elsewhere", "w2");
        create(PODS, "finished", "", "spec: {nodeName: w1}, status: {phase: Succeeded}");
        ownedPod("db-0", "StatefulSet", "db", SCRATCH);
        ownedPod("report-29471040-x", "Job", "report-29471040", SCRATCH);
        ownedPod("logs-0", "StatefulSet", "logs", "volumes: [{name: logs, persistentVolumeClaim: {claimName: logs}}]");
        workload("daemonsets", "default", "agent");
        var onHost = "matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]";
        volume("by-label", "local: {path: /mnt/a}, " + claimed("a", onHost.formatted("w1")));
        volume(
                "by-name",
                "hostPath: {path: /mnt/b}, "
                        + claimed("b", "matchFields: [{key: metadata.name, operator: In, values: [w1]}]"));
        volume("by-pod", "hostPath: {path: /mnt/c}, claimRef: {namespace: default, name: logs}");
        volume("other-node", "local: {path: /mnt/d}, " + claimed("d", onHost.formatted("w2")));
        volume("network", "nfs: {path: /e}, " + claimed("e", onHost.formatted("w1")));
        volume(
                "unclaimed",
                "local: {path: /mnt/f}, nodeAffinity: {required: {nodeSelectorTerms: [{" + onHost.formatted("w1")
                        + "}]}}");

        var plan = kha.planHostReset(cluster, "w1");
        assertEquals(
                List.of(
                        "pod default/debug w1 reset/drained",
                        "empty-dir default/Job/report-* w1 reset/drained",
                        "empty-dir default/StatefulSet/db w1 reset/drained",
                        "volume by-label w1 reset/nodes",
                        "volume by-name w1 reset/nodes",
                        "volume by-pod w1 reset/nodes",
                        "host w1 w1 reset/host"),
                named(plan));
        assertTrue(
                plan.toString().endsWith("; destroys 1 pod, the emptyDir data of 2 workloads, 3 local volumes, 1 host"),
                plan::toString);
        assertTrue(plan.summary().contains("emptyDir volumes of db-0 is deleted"), plan::summary);
        kha.apply(confirmed(saved(plan))).orThrow();
        assertFalse(exists("debug"));
        assertTrue(exists("elsewhere"));
    }

    @Test
    void theNodeOfADeadHostIsDeletedWithItsPods() {
        build(cluster);
        barePod("debug", "w1");
        fleet.crash(fleet.host("w1"));
        assertEquals(List.of("pod default/debug w1 leaving/nodes"), named(kha.plan(smaller)));
    }

    @Test
    void anUpgradeDestroysOnlyWhereUsersHaveSomethingToLose() {
        build(cluster);
        workload("deployments", "kube-system", "metrics-server");
        workload("daemonsets", "default", "agent");
        var newer = cluster.with(c -> c.kubernetes("1.36.3"));
        assertEquals(List.of(), named(kha.plan(newer)));
        barePod("debug", "w2");
        var plan = kha.plan(newer);
        assertEquals(List.of("pod default/debug w2 upgrade/kubelet"), named(plan));
        assertTrue(
                plan.diff().contains("\n- upgrade/kubelet  on w2\n")
                        && plan.diff().contains("\n~ upgrade/kubelet  on w1\n"),
                plan::diff);
    }

    @Test
    void aDrainEvictsPods() throws IOException {
        build(cluster);
        barePod("debug", "w1");
        workload("deployments", "default", "web");
        fleet.failAt(
                point -> point.op() != null
                        && point.host().equals("w1")
                        && point.op().describe().contains("script uncordon"),
                Fault.exit(1, "stop here"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(updated))));
        var nodes = JSON.readTree(fleet.ask("GET", PODS, "", "").body()).findValuesAsString("nodeName");
        assertEquals(3, nodes.size());
        assertFalse(nodes.contains("w1") || exists("debug"), nodes::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodThatHasAppearedSinceStopsTheApply(boolean save) {
        build(cluster);
        var plan = save ? saved(kha.plan(updated)) : kha.plan(updated);
        barePod("debug", "w2");
        isRefused(plan, "the apply would destroy something that the plan does not name: default/debug on w2");
        assertTrue(exists("debug"));
        kha.apply(confirmed(kha.plan(updated))).orThrow();
        assertFalse(exists("debug"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "update", "leaving", "reset", "repair"})
    @TakesTurns
    void aPodThatAppearsDuringTheApplyIsNotDeleted(String work) {
        build(cluster);
        var plan = switch (work) {
            case "upgrade" -> kha.plan(cluster.with(c -> c.kubernetes("1.36.3")));
            case "update" -> kha.plan(updated);
            case "leaving" -> kha.plan(smaller);
            case "reset" -> kha.planHostReset(cluster, "w1");
            default -> kha.plan(cluster.with(c -> c.outForRepair("w1")));
        };
        var outcome = kha.apply(plan, Meanwhile.afterTheFirstChange(() -> barePod("late", "w1")));
        var failed = assertInstanceOf(Outcome.Failed.class, outcome);
        assertEquals(ErrorCode.STALE_PLAN, failed.code());
        assertTrue(failed.failure().message().contains("default/late: no controller"), failed::toString);
        assertTrue(exists("late"));
        var node = JSON.readTree(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body());
        assertEquals(work.equals("repair"), node.at("/spec/unschedulable").asBoolean(false));
    }

    @Test
    void anEmptyDirThatAppearsDuringTheApplyIsNamedByTheNextPlan() {
        build(cluster);
        var late = Meanwhile.afterTheFirstChange(() -> ownedPod("db-0", "StatefulSet", "db", SCRATCH));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(updated), late));
        assertTrue(exists("db-0"));
        assertEquals(List.of("empty-dir default/StatefulSet/db w1 upgrade/host"), named(kha.plan(updated)));
    }

    @Test
    void inKubeSystemOnlySystemComponentsHaveNothingToLose() {
        build(cluster);
        workload("deployments", "kube-system", "ebs-csi-controller");
        workload("deployments", "kube-system", "registry");
        assertEquals(
                List.of("kube-system/Deployment/registry"),
                kha.plan(updated).destroys().stream().map(Loss::name).distinct().toList());
    }

    @Test
    void podsThatComeAndGoInANamespaceDoNotOutdateASavedPlan() {
        build(cluster);
        barePod("runner-1", "w2");
        var plan = saved(kha.plan(updated));
        barePod("runner-2", "w2");
        kha.apply(confirmed(plan)).orThrow();
        assertFalse(exists("runner-2"));
    }

    @Test
    void aRolloutDoesNotOutdateASavedPlan() {
        build(cluster);
        workload("deployments", "default", "web");
        var plan = saved(kha.plan(updated));
        fleet.ask(
                "PATCH",
                "/apis/apps/v1/namespaces/default/deployments/web",
                "application/merge-patch+json",
                "{spec: {template: {metadata: {labels: {v: two}}}}}");
        assertNotEquals(plan.destroys(), kha.plan(updated).destroys());
        kha.apply(confirmed(plan)).orThrow();
    }

    @Test
    void theRemainingPlanStillNamesPodsThatTheRunHasMoved() {
        build(cluster);
        create(
                "/apis/apps/v1/namespaces/default/deployments",
                "web",
                "",
                "spec: {replicas: 1, template: {spec: {tolerations: [{operator: Exists}], " + SCRATCH + "}}}");
        var plan = kha.plan(updated);
        assertEquals(List.of("empty-dir default/Deployment/web m1 upgrade/host"), named(plan));
        fleet.failAt(
                point -> point.op() != null
                        && point.host().equals("w1")
                        && point.op().describe().contains("script drain"),
                Fault.exit(1, "stop here"));
        var remaining = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)))
                .remaining();
        assertEquals(List.of("empty-dir default/Deployment/web w1 upgrade/host"), named(kha.plan(updated)));
        kha.apply(confirmed(saved(remaining))).orThrow();
    }

    @Test
    void withoutTheListOfPodsAPlanSaysThatItCannotNameThem() {
        build(cluster);
        var complete = kha.plan(updated);
        barePod("debug", "w1");
        fleet.host("m1").stop("kubelet.service");
        var plan = kha.plan(updated);
        assertTrue(named(plan).contains("unknown w1 w1 upgrade/host"), plan::diff);
        assertTrue(
                plan.diff().contains("the Kubernetes API does not answer, so the plan cannot name the pods"),
                plan::diff);
        isRefused(complete, "the Kubernetes API does not answer, so kha cannot check");
        kha.apply(confirmed(plan)).orThrow();
    }

    @Test
    void aRestoreDestroysOnlyWhereThereIsData(@TempDir Path folder) {
        build(cluster);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        var inPlace = kha.planRestore(cluster, backup);
        assertEquals(List.of("etcd-data m1 m1 restore/swapped"), named(inPlace));
        assertTrue(inPlace.toString().endsWith("; destroys the current data of 1 etcd member"), inPlace::toString);
        assertEquals(named(inPlace), named(ofFormatOne(inPlace)));

        kha.apply(kha.planReset(cluster)).orThrow();
        var bare = kha.planRestore(cluster, backup);
        assertEquals(List.of(), named(bare));
        // After the swap the member has data, but it is the backup's.
        fleet.failAt(
                point -> point.op() instanceof Op.WriteFile w
                        && w.content() instanceof Content.Text t
                        && t.text().contains("SWAPPED"),
                Fault.exit(1, "stop here"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(bare));
        kha.apply(confirmed(saved(bare))).orThrow();
    }

    @Test
    void aStackedEtcdIsNamedToo(@TempDir Path folder) {
        var stacked = cluster.with(c -> c.etcd(Etcd.stacked()));
        build(stacked);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(stacked, backup);
        assertEquals(List.of("etcd-data m1 m1 restore/swapped"), named(kha.planRestore(stacked, backup)));
        var reset = kha.planReset(stacked);
        assertTrue(reset.destroys().getFirst().what().contains("etcd's data"), reset::summary);
        kha.apply(reset).orThrow();
        assertEquals(List.of(), named(kha.planRestore(stacked, backup)));
    }

    @Test
    void aPlanOfFormatOneTellsWhatItCanAndIsAppliedAsBefore() {
        build(cluster);
        var plan = ofFormatOne(kha.plan(smaller));
        assertEquals(List.of("unknown w1 w1 leaving/drained", "host w1 w1 leaving/reset"), named(plan));
        assertFalse(plan.toJson().contains("destroy"), plan::toJson);
        assertEquals(plan.destroys(), saved(plan).destroys());
        isRefused(
                plan,
                "the plan was not made for the cluster that the hosts have now"); // it names none, and wipes a host
        var update = ofFormatOne(kha.plan(updated));
        barePod("debug", "w1");
        kha.apply(confirmed(update)).orThrow();
    }

    private static Plan ofFormatOne(Plan plan) {
        var tree = (ObjectNode) assertDoesNotThrow(() -> JSON.readTree(plan.toJson()));
        tree.put("format", 1)
                .remove(List.of("identity", "destroys", "revision", "updatesHistory", "highlights", "origin"));
        for (var ops : tree.findValues("ops")) {
            ((ArrayNode) ops).removeIf(op -> op.path("kind").asString().equals("destroy"));
        }
        return Plan.read(plan.cluster(), tree.toString());
    }

    @Test
    void aDocumentThatHidesWhatItDestroysIsRefused() throws IOException {
        build(cluster);
        var tree = (ObjectNode) JSON.readTree(kha.plan(smaller).toJson());
        tree.putArray("destroys");
        var thrown = assertThrows(KhaException.class, () -> Plan.read(smaller, tree.toString()));
        assertTrue(thrown.getMessage().contains("does not list what the steps destroy"), thrown::getMessage);
    }

    @Test
    void aRefusedPlanIsEmptyButNotUpToDate() {
        build(cluster);
        assertTrue(kha.plan(cluster).isUpToDate());
        assertFalse(kha.plan(updated).isUpToDate());
        fleet.crash(fleet.host("w1"));
        var refused = kha.plan(cluster);
        assertTrue(refused.isEmpty() && !refused.isUpToDate(), refused::diff);
    }
}
