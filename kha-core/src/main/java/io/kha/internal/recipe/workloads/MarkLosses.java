package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.Loss;
import io.kha.Taint;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the pods and volumes that a node loses by other labels and new taints.
 *
 * @param before the Node as it is
 * @param after the Node with its new labels
 */
public record MarkLosses(Host host, JsonNode before, JsonNode after, List<Taint> newTaints) {
    public List<Loss> of(String step, Fleet fleet) {
        var evicting = newTaints.stream()
                .filter(taint -> taint.effect().equals("NoExecute"))
                .toList();
        var relabelled = !before.at("/metadata/labels").equals(after.at("/metadata/labels"));
        if (evicting.isEmpty() && !relabelled) {
            return List.of();
        }
        var losses = new ArrayList<Loss>();
        var evicted = new ArrayList<JsonNode>();
        var unfit = new ArrayList<JsonNode>();
        for (var pod : new Workloads(fleet).running(host.name())) {
            if (evicting.stream().anyMatch(taint -> !toleratesForGood(pod, taint))) {
                evicted.add(pod);
            } else if (ends(node -> fits(pod, node))) {
                unfit.add(pod);
                losses.add(
                        Loss.of(
                                Loss.POD,
                                host.name(),
                                ObjectConditions.name(pod),
                                step,
                                "the node's labels no longer match the pod's nodeSelector or affinity, so the pod is terminated when the kubelet restarts, at the latest"));
            }
        }
        losses.addAll(Workloads.deleted(step, host, evicted));
        Workloads.deleted(step, host, unfit).stream()
                .filter(loss -> loss.kind().equals(Loss.EMPTY_DIR))
                .forEach(losses::add);
        for (var volume : relabelled ? LocalVolumes.claimed(fleet) : List.<LocalVolumes.Claimed>of()) {
            if (ends(node -> selects(volume.terms(), node))) {
                losses.add(Loss.of(
                        Loss.VOLUME,
                        host.name(),
                        volume.name(),
                        step,
                        "the node's labels no longer match the PV's node affinity, so no new pod reaches the data that the PVC "
                                + volume.claim() + " has in " + volume.path()));
            }
        }
        return List.copyOf(losses);
    }

    private boolean ends(Predicate<JsonNode> fit) {
        return fit.test(before) && !fit.test(after);
    }

    static boolean fits(JsonNode pod, JsonNode node) {
        var required = pod.at("/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution");
        return Budgets.hasLabels(pod.at("/spec/nodeSelector"), node)
                && (!required.isObject() || selects(required.path("nodeSelectorTerms"), node));
    }

    static boolean selects(JsonNode terms, JsonNode node) {
        return Lists.stream(terms).anyMatch(term -> LocalVolumes.selects(term, node));
    }

    /** Kubernetes goes by the first toleration that matches. One with a time only delays the eviction. */
    private static boolean toleratesForGood(JsonNode pod, Taint taint) {
        return tolerations(pod, taint).limit(1).anyMatch(toleration -> !toleration.hasNonNull("tolerationSeconds"));
    }

    /** Those of a pod that match a taint. */
    static Stream<JsonNode> tolerations(JsonNode pod, Taint taint) {
        return Lists.stream(pod.at("/spec/tolerations")).filter(toleration -> tolerates(toleration, taint));
    }

    public static boolean tolerates(JsonNode toleration, Taint taint) {
        var key = toleration.path("key").asString("");
        var effect = toleration.path("effect").asString("");
        return (key.isEmpty() || key.equals(taint.key()))
                && (effect.isEmpty() || effect.equals(taint.effect()))
                && (asText(toleration.path("operator")).equals("Exists")
                        || toleration.path("value").asString("").equals(taint.value()));
    }
}
