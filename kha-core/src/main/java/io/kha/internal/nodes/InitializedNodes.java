package io.kha.internal.nodes;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The wait for a cloud's controller, which takes a taint from each node whose machine it has found. */
public final class InitializedNodes {
    public static final String CONDITION = "io.kha/Initialized";
    public static final String TAINT = "node.cloudprovider.kubernetes.io/uninitialized";
    public static final Remedies REMEDY = Remedies.of(
            "check that the cloud-controller-manager runs (",
            Remedies.inspect(List.of(), "kubectl get pods -A -o wide"),
            "), and read its log. Its pods need"
                    + " hostNetwork and must tolerate that taint, and it must find each machine by the node's name or provider id");

    private InitializedNodes() {}

    public static boolean isWaiting(JsonNode node) {
        return findTexts(node.at("/spec/taints"), "key").contains(TAINT);
    }

    /** A line for each of the named nodes that still waits for the controller. */
    public static List<String> lacking(List<String> names, JsonNode list) {
        var waiting = Lists.stream(list.path("items"))
                .collect(Collectors.toMap(
                        node -> asText(node.at("/metadata/name")), InitializedNodes::isWaiting, (a, _) -> a));
        return names.stream()
                .filter(name -> waiting.getOrDefault(name, true))
                .map(
                        name -> name
                                + (waiting.containsKey(name)
                                        ? ": no cloud-controller-manager has initialized the node, so it has the taint "
                                                + TAINT
                                        : ": does not exist; the cloud-controller-manager deletes a node whose machine it does not find"))
                .toList();
    }
}
