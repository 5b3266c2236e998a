package io.kha.internal.simulation.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Selectors;
import java.util.Collection;

/** A cloud's controller: any ready pod that is named after one. It finds the machine of every node. */
final class CloudController {
    private CloudController() {}

    static void run(ApiObjects objects, Collection<ObjectNode> pods) {
        if (pods.stream()
                .noneMatch(pod -> pod.at("/metadata/name").asText().contains("cloud-controller-manager")
                        && Selectors.has(pod, "Ready"))) {
            return;
        }
        for (var node : objects.list("nodes", "")) {
            int taint = node.at("/spec/taints").findValuesAsText("key").indexOf(InitializedNodes.TAINT);
            if (taint >= 0) {
                var next = node.deepCopy();
                next.withArray("/spec/taints").remove(taint);
                if (!next.path("spec").has("providerID")) {
                    next.withObject("/spec")
                            .put(
                                    "providerID",
                                    "simulated://" + node.at("/metadata/name").asText());
                }
                objects.put(Controllers.path("v1", "nodes", node), next);
            }
        }
    }
}
