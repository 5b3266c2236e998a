package io.kha.internal.nodes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Taint;
import io.kha.Version;
import io.kha.internal.util.Lists;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The labels and taints that mark the node of a master, and the annotations that mark a node during drains and repairs. */
public final class NodeRoles {
    /** The key of a master's label and taint. */
    public static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    /** The former key. */
    public static final String MASTER = "node-role.kubernetes.io/master";

    public static final List<String> KEYS = List.of(CONTROL_PLANE, MASTER);

    /** The label with which kubeadm keeps the traffic of load balancers away from masters. */
    public static final String NO_BALANCERS = "node.kubernetes.io/exclude-from-external-load-balancers";

    /** The annotation of a node that is drained: {@code namespace/Kind/name=count} for each of its workloads, separated by blanks. */
    public static final String READY_BEFORE = "io.kha/ready-before";

    /** The annotation of a node that is out for repair: {@code draining}, then {@link #DRAINED}. */
    public static final String REPAIR = "io.kha/repair";

    public static final String DRAINED = "drained";

    /** Tells that the cordon of such a node is kha's. Other drains take it for the user's, and so leave it. */
    public static final String REPAIR_CORDON = "io.kha/repair-cordon";

    private NodeRoles() {}

    /** The label of a master's node. */
    public static String masterLabel(Version version) {
        return version.atLeast(1, 20) ? CONTROL_PLANE : MASTER;
    }

    /** The key of the taint that keeps pods away from a master. */
    public static String masterTaint(Version version) {
        return version.atLeast(1, 24) ? CONTROL_PLANE : MASTER;
    }

    /** Reads a taint as the API has it. */
    public static Taint taint(JsonNode taint) {
        return new Taint(asText(taint.path("key")), asText(taint.path("value")), asText(taint.path("effect")));
    }

    /** Whether a node has a master's taint, which keeps ordinary pods away. */
    public static boolean isTaintedMaster(JsonNode node) {
        return Lists.stream(node.at("/spec/taints"))
                .anyMatch(taint -> KEYS.contains(asText(taint.path("key")))
                        && !asText(taint.path("effect")).equals("PreferNoSchedule"));
    }
}
