package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.internal.util.Lists;
import java.util.List;

/** The labels and taints that mark the node of a master. */
public final class NodeRoles {
    /** The keys of both, today's and the former one. */
    public static final List<String> KEYS =
            List.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

    private NodeRoles() {}

    /** Whether a node has a master's taint, which keeps ordinary pods away. */
    public static boolean isTaintedMaster(JsonNode node) {
        return Lists.stream(node.at("/spec/taints"))
                .anyMatch(taint -> KEYS.contains(taint.path("key").asText())
                        && !taint.path("effect").asText().equals("PreferNoSchedule"));
    }
}
