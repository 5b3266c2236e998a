package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.Pool;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Pools of nodes and masters that run pods, on simulated hosts with the whole recipe. */
class PoolsTest {
    private static final String CLOSED = NodeRoles.CONTROL_PLANE + ":NoSchedule";
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 8);
    private static final Host MASTER = HOSTS.get(0);
    private static final Host GPU = HOSTS.get(3);
    private static final Host PLAIN = HOSTS.get(4);
    private static final Pool GPUS = Pool.named("gpu")
            .hosts(GPU.address())
            .labels(Map.of("example.org/gpu", "a100", "node-role.kubernetes.io/gpu", ""))
            .taints("gpu=yes:NoSchedule", "slow:PreferNoSchedule")
            .kubelet(Map.of("maxPods", 30))
            .kubeletArgs(Map.of("v", "3"));
    private static final Pool MASTERS = Pool.masters().labels(Map.of("tier", "control"));

    @TempDir
    private Path folder;

    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    /** One master and three workers. */
    private Cluster small(Layout layout) {
        var cluster = layout.cluster(folder)
                .with(c -> c.masters(MASTER).workers(HOSTS.subList(2, 5)).pools(GPUS, MASTERS));
        return layout == Layout.BINARIES ? cluster.with(c -> c.programs(Built.PROGRAMS)) : cluster;
    }

    private Cluster given(Cluster cluster) {
        fleet = Built.fleet(cluster, HOSTS);
        kha = Built.kha(fleet);
        return cluster;
    }

    private JsonNode get(Host node, String below) {
        return YamlTrees.ifReadable(fleet.ask("GET", "/api/v1/nodes/" + node + below, "", "")
                        .body())
                .getFirst();
    }

    private Set<String> taints(Host node) {
        return Lists.stream(get(node, "").at("/spec/taints"))
                .map(taint -> NodeRoles.taint(taint).toString())
                .collect(Collectors.toSet());
    }

    private JsonNode labels(Host node) {
        return get(node, "").at("/metadata/labels");
    }

    private int maxPods(Host node) {
        return get(node, "/proxy/configz").at("/kubeletconfig/maxPods").asInt(110);
    }

    private void patch(Host node, String body) {
        assertTrue(fleet.ask("PATCH", "/api/v1/nodes/" + node, "application/merge-patch+json", body)
                .found());
    }

    private void addTaint(Host node, String key) {
        var others = get(node, "").at("/spec/taints").toString().replaceFirst("^\\[(.*)]$", "$1,");
        patch(node, "{spec: {taints: [" + others + " {key: " + key + ", effect: NoSchedule}]}}");
    }

    private void isGpu(Host node) {
        assertEquals(Set.of("gpu=yes:NoSchedule", "slow:PreferNoSchedule"), taints(node));
        assertEquals("a100", labels(node).path("example.org/gpu").asString());
        assertEquals(30, maxPods(node));
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).distinct().toList();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"INIT", "STACKED", "BINARIES"})
    @TakesTurns
    void changesReachRunningNodesAndWhatOthersSetStays(Layout layout) {
        var cluster = given(small(layout));
        isGpu(GPU);
        assertEquals(110, maxPods(PLAIN));
        assertEquals(Set.of(CLOSED), taints(MASTER));
        assertEquals(4, kha.plan(cluster).executions());
        addTaint(GPU, "foreign");
        patch(GPU, "{metadata: {labels: {foreign: x}}}");

        var relabelled =
                GPUS.withoutLabels(List.of("node-role.kubernetes.io/gpu")).labels(Map.of("example.org/gpu", "h100"));
        var plan = Converged.to(kha, cluster.with(c -> c.pools(relabelled)));
        assertTrue(plan.steps().stream().allMatch(step -> step.host().equals(Fleet.API.name())), plan::diff);
        assertEquals("h100", labels(GPU).path("example.org/gpu").asString());
        assertFalse(
                labels(GPU).has("node-role.kubernetes.io/gpu") || labels(MASTER).has("tier"));

        var changed = relabelled.taints("gpu=no:NoSchedule", "off:NoExecute").kubelet(Map.of("maxPods", 40));
        says(
                Converged.to(kha, cluster.with(c -> c.pools(changed))).problems(),
                "off:NoExecute immediately evicts all pods");
        assertEquals(Set.of("gpu=no:NoSchedule", "off:NoExecute", "foreign:NoSchedule"), taints(GPU));
        assertEquals(40, maxPods(GPU));

        Converged.to(kha, cluster.with(c -> c.pools()));
        assertEquals(Set.of("foreign:NoSchedule"), taints(GPU));
        assertTrue(labels(GPU).has("foreign") && !labels(GPU).has("example.org/gpu"));
        assertEquals(110, maxPods(GPU));
        assertFalse(fleet.host(GPU.name()).below("/var/lib/kha").toString().contains("pool.conf"));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    void aNodeHasItsTaintsFromItsFirstMoment(Layout layout) {
        var cluster = given(small(layout)).with(c -> c.pools(GPUS.hosts(GPU.address(), "10.0.0.6"), MASTERS));
        fleet.failAt(point -> point.op() instanceof Op.Api, Fault.exit(1, "stopped"));
        says(assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(cluster))), "nodes/marks");
        assertEquals(taints(GPU), taints(HOSTS.get(5)));
        says(kha.verify(cluster).findings(), "lacks the label example.org/gpu=a100");
        Converged.to(kha, cluster);
        isGpu(HOSTS.get(5));
    }

    @Test
    void aSavedPlanThatRenamesFlagsIsResumedAfterItsScript() {
        var cluster = given(small(Layout.STACKED));
        var quiet = GPUS.withoutKubeletArgs(List.of("v"));
        Converged.to(kha, cluster.with(c -> c.pools(quiet.kubeletArgs(Map.of("event-qps", "7")), MASTERS)));
        resumedAfterTheScript(cluster.with(c -> c.pools(quiet.kubeletArgs(Map.of("event-burst", "9")), MASTERS)));
        var flags = fleet.host(GPU.name()).text("/var/lib/kubelet/kubeadm-flags.env");
        assertTrue(flags.contains("--event-burst=9") && !flags.matches("(?s).*--(v|event-qps)=.*"), flags);
    }

    @Tag("slow")
    @Test
    void aSavedPlanThatChangesFieldsAndFlagsIsResumedAfterItsScript() {
        resumedAfterTheScript(given(small(Layout.STACKED))
                .with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 50)))
                        .pools(GPUS.kubeletArgs(Map.of("v", "4")), MASTERS)));
        assertEquals(50, maxPods(PLAIN));
    }

    /** Each operation that follows the script on the pool's host fails once. */
    private void resumedAfterTheScript(Cluster changed) {
        var saved = Plan.read(changed, kha.plan(changed).toJson());
        var due = saved.steps().stream()
                .filter(step ->
                        step.id().equals("settings/kubelet") && step.host().equals(GPU.name()))
                .flatMap(step -> step.ops().stream().map(PlannedOp::what))
                .dropWhile(what -> !what.contains("set-kubelet"))
                .skip(1)
                .collect(Collectors.toCollection(HashSet::new));
        assertFalse(due.isEmpty());
        fleet.failAlways(
                point -> point.op() != null
                        && point.host().equals(GPU.name())
                        && due.remove(point.op().describe()),
                Fault.exit(1, "stumbled"));
        while (kha.apply(confirmed(saved)) instanceof Outcome.Failed failed) {
            says(failed, "stumbled");
        }
        assertEquals(Set.of(), due);
        Converged.check(kha, changed);
    }

    @Test
    void aTaintThatComesBetweenTheReadAndThePatchIsNotLost() {
        var cluster = given(small(Layout.STACKED));
        patch(GPU, "{spec: {taints: null}}");
        var plan = kha.plan(cluster);
        fleet.failAlways(
                point -> {
                    if (point.op() instanceof Op.Api && taints(GPU).isEmpty()) {
                        addTaint(GPU, "foreign");
                    }
                    return false;
                },
                Fault.exit(1, ""));
        assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
        kha.apply(plan).orThrow();
        assertEquals(Set.of("gpu=yes:NoSchedule", "slow:PreferNoSchedule", "foreign:NoSchedule"), taints(GPU));
    }

    @Tag("slow")
    @Test
    void poolsOutlastAnUpgradeAResetADeletedNodeAndARestore() {
        var first = given(small(Layout.STACKED));
        var cluster = Layout.STACKED.upgraded(first, folder, 1);
        Converged.to(kha, cluster);
        isGpu(GPU);

        var reset = kha.planHostReset(cluster, GPU.name());
        assertFalse(reset.problems().toString().contains("the node is deleted with"), reset::diff);
        kha.apply(reset).orThrow();
        assertEquals(List.of(), fleet.host(GPU.name()).below("/var/lib/kha/settings"));
        Converged.to(kha, cluster);
        isGpu(GPU);

        Stream.of(GPU, MASTER).forEach(node -> fleet.ask("DELETE", "/api/v1/nodes/" + node, "", ""));
        Converged.to(kha, cluster);
        isGpu(GPU);

        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        var moved = cluster.with(c -> c.pools(GPUS.hosts(PLAIN.address())).mastersRunPods(true));
        Converged.to(kha, moved);
        kha.apply(kha.planRestore(moved, backup)).orThrow();
        Converged.check(kha, moved);
        isGpu(PLAIN);
        assertEquals(Set.of(), taints(GPU));
        assertEquals(Set.of(), taints(MASTER));
    }

    @Test
    void verifyAsksTheKubeletAndNamesWhatANodeLacks() {
        var cluster = given(small(Layout.STACKED));
        patch(GPU, "{metadata: {labels: {example.org/gpu: other}}, spec: {taints: null}}");
        says(
                kha.verify(cluster.with(c -> c.pools(GPUS.kubelet(Map.of("maxPods", 31)))))
                        .findings(),
                "lacks the label example.org/gpu=a100",
                "lacks the taint gpu=yes:NoSchedule",
                "has the label tier",
                "fields of the pool gpu: maxPods");
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    void mastersAreOpenedAndClosed(Layout layout) {
        var closed = given(small(layout));
        if (layout != Layout.BINARIES) {}
        var before = labels(MASTER);
        addTaint(MASTER, "foreign");
        Converged.to(kha, closed.with(c -> c.mastersRunPods(true)));
        assertEquals(Set.of("foreign:NoSchedule"), taints(MASTER));
        assertFalse(labels(MASTER).has(NodeRoles.NO_BALANCERS));
        Converged.to(kha, closed);
        assertEquals(Set.of("foreign:NoSchedule", CLOSED), taints(MASTER));
        assertEquals(before, labels(MASTER));
    }

    @Test
    void threeMastersAreAWholeCluster() {
        var cluster = given(
                Layout.EXTERNAL.cluster(folder).with(c -> c.workers(List.of()).mastersRunPods(true)));
        fleet.ask("DELETE", "/api/v1/nodes/" + MASTER, "", "");
        assertEquals(List.of(), Converged.to(kha, cluster).problems());
        for (var master : cluster.masters()) {
            assertEquals(Set.of(), taints(master));
            assertFalse(labels(master).has(NodeRoles.NO_BALANCERS));
        }
        assertEquals(
                List.of(),
                kha.plan(Layout.EXTERNAL.upgraded(cluster, folder, 1)).problems());
        says(kha.plan(cluster.with(c -> c.mastersRunPods(false))).problems(), "no node accepts ordinary pods");
        says(
                kha.plan(cluster.with(c -> c.pools(MASTERS.taints("CriticalAddonsOnly:NoSchedule"))))
                        .problems(),
                "no node accepts ordinary pods");
    }

    @Test
    void poolsTakeTurnsEachWithItsOwnBatches() {
        var cluster = given(small(Layout.STACKED))
                .with(c -> c.workers(HOSTS.subList(1, 8))
                        .maintenance(m -> m.maxUnavailable(2))
                        .pools(
                                GPUS.hosts(List.of(HOSTS.get(1), GPU, HOSTS.get(5), HOSTS.get(7)))
                                        .maxUnavailable("75%"),
                                MASTERS));
        kha.apply(kha.plan(cluster)).orThrow();
        var out = new HashSet<String>();
        var seen = new ArrayList<String>();
        fleet.failAlways(
                point -> {
                    if (point.op() != null && point.op().describe().contains("script drain") && out.add(point.host())) {
                        seen.add(out.stream()
                                .map(name -> name.substring(name.length() - 1))
                                .sorted()
                                .collect(Collectors.joining()));
                    }
                    return false;
                },
                Fault.exit(1, ""));
        kha.apply(kha.plan(Layout.STACKED.upgraded(cluster, folder, 1)), event -> {
                    if (event instanceof Event.Proven p && p.step().equals("upgrade/kubelet")) {
                        out.remove(p.host());
                    }
                })
                .orThrow();
        assertEquals(List.of("1", "2", "4", "46", "468", "3", "5", "57"), seen);
    }

    @Test
    void adoptionReadsTheFieldsThatKhaGaveAPool() {
        given(small(Layout.STACKED));
        Built.withoutHistory(fleet);
        var before = fleet.executions();
        var found = kha.adopt(MASTER);
        var made = new HashMap<>(fleet.executions());
        before.forEach((host, earlier) -> made.merge(host, -earlier, Integer::sum));
        assertEquals(List.of(2, 1), List.of(made.get(GPU.name()), made.get(PLAIN.name())));
        assertEquals(GPUS.kubelet(), found.node(GPU).kubelet());
        assertEquals(Map.of(), found.node(PLAIN).kubelet());
        assertEquals(
                List.of("endpoint", "prod"), // kha's VIP is read back, and has one master
                found.warnings().stream().map(Diagnostic::where).toList());
    }

    @Test
    void adoptionReadsPoolsAndItsFirstApplyRestartsNothing() {
        var made = given(small(Layout.STACKED));
        Converged.to(kha, made.with(c -> c.pools()));
        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        patch(MASTER, "{spec: {taints: null}}");
        patch(
                GPU,
                "{metadata: {labels: {example.org/gpu: a100, feature.node.kubernetes.io/cpu: x}}, spec: {taints: ["
                        + "{key: gpu, value: 'yes', effect: NoSchedule}, {key: slow, effect: PreferNoSchedule}]}}");
        var host = fleet.host(GPU.name());
        var config = "/var/lib/kubelet/config.yaml";
        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        host.write(config, host.text(config) + "maxPods: 30\n");
        host.write(flags, host.text(flags).replace("\"--", "\"--v=3 --"));

        var found = kha.adopt(MASTER);
        assertTrue(found.mastersRunPods());
        assertEquals(
                List.of(
                        Pool.masters().labels(Map.of(NodeRoles.NO_BALANCERS, "")),
                        Pool.named("pool-1")
                                .hosts(GPU.address())
                                .labels(Map.of("example.org/gpu", "a100"))
                                .taints(GPUS.taints())
                                .kubelet(GPUS.kubelet())
                                .kubeletArgs(GPUS.kubeletArgs())),
                found.pools());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        says(
                kha.plan(found.with(c -> c.pools(GPUS.kubelet(Map.of("maxPods", 31)))))
                        .errors(),
                "field maxPods differs");
        var plan = kha.plan(found);
        assertEquals(List.of(), plan.problems());
        assertEquals(
                List.of(
                        "adopt/kube-proxy",
                        "settings/stored",
                        "adopt/node",
                        "host/identity",
                        "stacked/identity",
                        "nodes/marks",
                        "timer/set"),
                ids(plan).stream()
                        .filter(id -> !id.matches("nodes/ready|dns/spread"))
                        .toList());
        kha.apply(plan).orThrow();
        assertTrue(kha.plan(found).isUpToDate());
        assertTrue(labels(MASTER).has(NodeRoles.NO_BALANCERS));

        Converged.to(kha, Layout.STACKED.upgraded(found, folder, 1).with(c -> c.programs(made.programs())));
        isGpu(GPU);
    }
}
