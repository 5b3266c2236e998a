package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Selectors;
import java.util.Collection;
import tools.jackson.databind.node.ObjectNode;

/** A cloud's controller: any ready pod that is named after one. It finds the machine of every node. */
final class CloudController {
    private CloudController() {}

    static void run(ApiObjects objects, Collection<ObjectNode> pods) {
        if (pods.stream()
                .noneMatch(pod -> asText(pod.at("/metadata/name")).contains("cloud-controller-manager")
                        && Selectors.has(pod, "Ready"))) {
            return;
        }
        for (var node : objects.list("nodes", "")) {
            int taint = findTexts(node.at("/spec/taints"), "key").indexOf(InitializedNodes.TAINT);
            if (taint >= 0) {
                var next = node.deepCopy();
                next.withArray("/spec/taints").remove(taint);
                if (!next.path("spec").has("providerID")) {
                    next.withObject("/spec").put("providerID", "simulated://" + asText(node.at("/metadata/name")));
                }
                objects.put(Controllers.path("v1", "nodes", node), next);
            }
        }
    }
}
