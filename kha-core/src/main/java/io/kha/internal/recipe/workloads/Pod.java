package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Taint;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.util.Quantities;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** A pod that has not ended, as the forecast of drains needs it. */
final class Pod {
    final JsonNode json;
    final String node;
    final boolean ready;

    /** Whether a drain evicts it. */
    final boolean evicted;

    /** In thousandths, by resource. */
    final Map<String, Double> requests = new TreeMap<>();

    Pod(JsonNode json) {
        this.json = json;
        var spec = json.path("spec");
        node = asText(spec.path("nodeName"));
        ready = ReadyWorkloads.isReady(json);
        evicted = Workloads.runs(json) && !Workloads.isOfDaemonSet(json);
        // An init container runs beside the sidecars before it; the containers run beside all sidecars.
        var peak = new HashMap<String, Double>();
        for (var init : spec.path("initContainers")) {
            var own = amounts(init.at("/resources/requests"));
            own.forEach((name, amount) -> peak.merge(name, amount + requests.getOrDefault(name, 0.0), Math::max));
            if (asText(init.path("restartPolicy")).equals("Always")) {
                add(own);
            }
        }
        spec.path("containers").forEach(container -> add(amounts(container.at("/resources/requests"))));
        peak.forEach((name, amount) -> requests.merge(name, amount, Math::max));
        requests.putAll(amounts(spec.at("/resources/requests")));
        add(amounts(spec.path("overhead")));
        requests.values().removeIf(amount -> amount == 0);
        // What a DeviceClass provides is not among the resources of nodes.
        findTexts(json.at("/status/extendedResourceClaimStatus"), "resourceName")
                .forEach(requests::remove);
        requests.put("pods", 1000.0);
    }

    private void add(Map<String, Double> amounts) {
        amounts.forEach((name, amount) -> requests.merge(name, amount, Double::sum));
    }

    /** In thousandths, which add up without rounding. Leaves out what is no quantity. */
    static Map<String, Double> amounts(JsonNode resources) {
        var amounts = new HashMap<String, Double>();
        for (var resource : resources.properties()) {
            Quantities.amount(asText(resource.getValue()))
                    .ifPresent(amount -> amounts.put(
                            resource.getKey(), amount.movePointRight(3).doubleValue()));
        }
        return amounts;
    }

    boolean isBare() {
        return ReadyWorkloads.controller(json).isEmpty();
    }

    /** Whether only an eviction ends it. A Job ends by itself, and an operator may move its pods when it sees the cordon. */
    boolean isPredictable() {
        return json.at("/metadata/ownerReferences").isEmpty()
                || ReadyWorkloads.workload(json).isPresent();
    }

    String workload() {
        return Budgets.namespace(json) + "/" + ReadyWorkloads.controller(json).orElseGet(() -> ApiLists.name(json));
    }

    boolean tolerates(Taint taint) {
        return MarkLosses.tolerations(json, taint).findAny().isPresent();
    }

    /** The pods of a namespace that a label selector selects. A missing one selects none. */
    static List<Pod> selected(LabelIndex<Pod> pods, String namespace, JsonNode selector) {
        return !selector.isObject()
                ? List.of()
                : pods.candidates(namespace, selector.path("matchLabels"), selector).stream()
                        .filter(pod -> Budgets.selects(selector, pod.json))
                        .toList();
    }
}
