package io.kha.internal.recipe.network;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Taint;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.workloads.MarkLosses;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** What a definition tells of the nodes to which a pod may go. */
final class Scheduling {
    private final JsonNode pod;
    private final Cluster cluster;

    /** The keys of the labels that the definition gives to some node. */
    private final Set<String> defined;

    Scheduling(JsonNode pod, Cluster cluster) {
        this.pod = pod;
        this.cluster = cluster;
        this.defined = Where.nodes(cluster).stream()
                .flatMap(node -> labels(node, cluster).keySet().stream())
                .collect(Collectors.toSet());
    }

    private static Map<String, String> labels(Host node, Cluster cluster) {
        var labels = new HashMap<>(cluster.node(node).labels());
        labels.putAll(Map.of("kubernetes.io/hostname", node.name(), "kubernetes.io/os", "linux"));
        if (cluster.masters().contains(node)) {
            labels.put(NodeRoles.masterLabel(cluster.kubernetes()), "");
        }
        return labels;
    }

    /** Whether the pod's nodes also depend on an affinity, or on labels that the definition does not give. */
    boolean isOpen() {
        return pod.at("/affinity/nodeAffinity").has("requiredDuringSchedulingIgnoredDuringExecution")
                || pod.path("nodeSelector").properties().stream().anyMatch(label -> !defined.contains(label.getKey()));
    }

    /** False if the node's name, its labels or its taints keep the pod away. */
    boolean allows(Host node) {
        if (!pod.path("nodeName").asString("").isEmpty()) {
            return asText(pod.path("nodeName")).equals(node.name());
        }
        var taints = new ArrayList<>(cluster.node(node).taints());
        if (cluster.masters().contains(node) && !cluster.mastersRunPods()) {
            taints.add(new Taint(NodeRoles.masterTaint(cluster.kubernetes()), "", "NoSchedule"));
        }
        var labels = labels(node, cluster);
        return taints.stream()
                        .filter(Taints::isStrict)
                        .allMatch(taint -> Lists.stream(pod.path("tolerations"))
                                .anyMatch(toleration -> MarkLosses.tolerates(toleration, taint)))
                && pod.path("nodeSelector").properties().stream()
                        .allMatch(label -> asText(label.getValue()).equals(labels.get(label.getKey()))
                                || !defined.contains(label.getKey()));
    }
}
