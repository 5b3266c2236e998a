package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Outcome;
import io.kha.Pool;
import io.kha.Progress;
import io.kha.Version;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

/** One master and two workers in pools, through changes, an upgrade to {@code KHA_LAB_UPGRADES} and a reset. Each node is asked itself. */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PooledNodesTest extends OnTheLab {
    private static final Pool MASTERS = Pool.masters()
            .labels(Map.of("example.org/tier", "control"))
            .taints("quiet:PreferNoSchedule")
            .kubelet(Map.of("maxPods", 20));
    private static final Pool GPU = Pool.named("gpu")
            .hosts("worker-1")
            .labels(Map.of("example.org/gpu", "a100", "example.org/old", "", "node-role.kubernetes.io/gpu", ""))
            .taints("gpu=a100:NoSchedule", "old:NoExecute")
            .kubelet(Map.of("maxPods", 30));
    private static final Pool WEB = Pool.named("web")
            .hosts("worker-2")
            .labels(Map.of("example.org/tier", "web"))
            .kubelet(Map.of("maxPods", 50, "evictionHard", Map.of("memory.available", "50Mi"), "syncFrequency", "90s"));
    private static final Pool OTHER_GPU = GPU.withoutLabels(List.of("example.org/old"))
            .labels(Map.of("example.org/gpu", "h100"))
            .taints("gpu=h100:NoSchedule")
            .kubelet(Map.of("maxPods", 40));
    private static final Pool OTHER_WEB = WEB.taints("web:PreferNoSchedule").kubeletArgs(Map.of("pods-per-core", "99"));

    private final Cluster changed = cluster.with(c -> c.pools(MASTERS, OTHER_GPU, OTHER_WEB));
    private final Cluster newer =
            labAt(Version.parse(lab.get("KHA_LAB_UPGRADES"))).cluster().with(c -> c.pools(changed.pools()));

    /** The first taints leave the DNS one node that it likes, and verify rightly warns of that until the upgrade moves the pods. */
    @Override
    void clean(Cluster defined, String what, Duration limit) {
        eventually(
                what,
                limit,
                () -> kha.verify(defined).findings().stream()
                        .filter(finding ->
                                defined.equals(newer) || !finding.what().startsWith("all DNS pods are on this node"))
                        .map(Object::toString)
                        .collect(Collectors.joining()));
    }

    private JsonNode get(String node, String below) {
        return YamlTrees.ifReadable(persistently("get", "--raw", "/api/v1/nodes/" + node + below))
                .getFirst();
    }

    /** The labels and taints of a node that are not Kubernetes' own, and its kubelet's maxPods. */
    private void is(String node, String labels, String taints, int maxPods) {
        var found = get(node, "");
        var has = List.of(
                found.at("/metadata/labels").properties().stream()
                        .map(label -> label.getKey() + "=" + label.getValue().asString(""))
                        .filter(label -> label.matches("example.org/.*|.*/gpu="))
                        .sorted()
                        .collect(Collectors.joining(" ")),
                Lists.stream(found.at("/spec/taints"))
                        .map(taint -> NodeRoles.taint(taint).toString())
                        .filter(taint -> !taint.startsWith("node.kubernetes.io/"))
                        .sorted()
                        .collect(Collectors.joining(" ")),
                get(node, "/proxy/configz").at("/kubeletconfig/maxPods").asInt(0));
        System.out.println("    " + node + ": " + has);
        assertEquals(List.of(labels, taints, maxPods), has, node);
    }

    private void areChanged() {
        is("master-1", "example.org/tier=control", NodeRoles.CONTROL_PLANE + ":NoSchedule quiet:PreferNoSchedule", 20);
        is(
                "worker-1",
                "example.org/gpu=h100 node-role.kubernetes.io/gpu=",
                "foreign=yes:NoSchedule gpu=h100:NoSchedule",
                40);
        is("worker-2", "example.org/tier=web", "web:PreferNoSchedule", 50);
        var web = get("worker-2", "/proxy/configz").path("kubeletconfig");
        assertEquals(99, web.path("podsPerCore").asInt(0));
        assertEquals("50Mi", web.at("/evictionHard/memory.available").asString(""));
        assertEquals("10%", web.at("/evictionHard/nodefs.available").asString(""), "the other signals stay");
    }

    @Test
    @Order(1)
    void changesReachRunningNodes() {
        become(cluster.with(c -> c.pools(MASTERS, GPU, WEB)));
        is(
                "worker-1",
                "example.org/gpu=a100 example.org/old= node-role.kubernetes.io/gpu=",
                "gpu=a100:NoSchedule old:NoExecute",
                30);
        is("worker-2", "example.org/tier=web", "", 50);
        persistently("taint", "node", "worker-1", "foreign=yes:NoSchedule");
        become(changed);
        areChanged();
    }

    @Test
    @Order(2)
    void aFieldThatKubeletsDoNotHaveIsNamed() {
        var wrong = changed.with(c -> c.pools(MASTERS, OTHER_GPU.kubelet(Map.of("mostPods", 40)), OTHER_WEB));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(wrong))));
        assertTrue(failed.failure().output().contains("mostPods"), failed::toString);
        assertTrue(kha.plan(changed).isEmpty());
    }

    @Test
    @Order(3)
    void theyOutlastAnUpgrade() {
        become(newer);
        areChanged();
    }

    @Test
    @Order(4)
    void theyOutlastAResetOfAHost() {
        kha.apply(kha.planHostReset(newer, "worker-2"), Progress.console()).orThrow();
        assertEquals(
                "",
                script.ssh("worker-2", "find /var/lib/kha -name 'pool*' 2>/dev/null; true")
                        .strip());
        become(newer);
        areChanged();
    }
}
