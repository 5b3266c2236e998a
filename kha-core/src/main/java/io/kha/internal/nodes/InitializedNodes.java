package io.kha.internal.nodes;

import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.remedy.Remedies;
import java.util.List;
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
}
