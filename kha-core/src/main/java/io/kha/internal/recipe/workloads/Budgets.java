package io.kha.internal.recipe.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds PodDisruptionBudgets that allow no eviction even when all their pods are well. */
public final class Budgets {
    private Budgets() {}

    /** Refuses to drain nodes with pods of such budgets. */
    public static Optional<Decision> refusal(Fleet fleet, Set<String> nodes) {
        var all = new Read.Api("/apis/" + Release.of(fleet.cluster()).previous().evictions() + "/poddisruptionbudgets");
        var strict =
                ApiLists.items(fleet, all).stream().filter(Budgets::neverAllows).toList();
        if (strict.isEmpty()) {
            return Optional.empty();
        }
        var namespaces = strict.stream().map(Budgets::namespace).distinct().toList();
        var list = new Read.Api(
                namespaces.size() == 1 ? "/api/v1/namespaces/" + namespaces.get(0) + "/pods" : "/api/v1/pods");
        var pods = ApiLists.items(fleet, list).stream()
                .filter(pod -> nodes.contains(pod.at("/spec/nodeName").asText()))
                .filter(pod -> !pod.at("/metadata/ownerReferences")
                        .findValuesAsText("kind")
                        .contains("DaemonSet"))
                .toList();
        var names = strict.stream()
                .filter(budget -> pods.stream().anyMatch(pod -> covers(budget, pod)))
                .map(budget -> namespace(budget) + "/" + ApiLists.name(budget))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Decision.refused(
                        "drain",
                        "these PodDisruptionBudgets never allow an eviction: " + String.join(", ", names),
                        "give their applications more replicas, or let the budgets allow one pod to be unavailable"));
    }

    private static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText();
    }

    private static boolean neverAllows(JsonNode budget) {
        int expected = budget.at("/status/expectedPods").asInt();
        return expected > 0 && budget.at("/status/desiredHealthy").asInt() >= expected;
    }

    private static boolean covers(JsonNode budget, JsonNode pod) {
        return namespace(budget).equals(namespace(pod)) && selects(budget.at("/spec/selector"), pod);
    }

    /** Whether a label selector selects an object. */
    public static boolean selects(JsonNode selector, JsonNode object) {
        var labels = object.at("/metadata/labels");
        return selector.path("matchLabels").properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                && Lists.stream(selector.path("matchExpressions"))
                        .allMatch(expression -> holds(
                                expression, labels.path(expression.path("key").asText())));
    }

    /** Whether the value of a label meets a requirement of a selector. */
    static boolean holds(JsonNode expression, JsonNode label) {
        var among = Lists.stream(expression.path("values")).anyMatch(label::equals);
        return switch (expression.path("operator").asText()) {
            case "In" -> among;
            case "NotIn" -> !among;
            case "Exists" -> !label.isMissingNode();
            case "Gt" -> compared(label, expression.at("/values/0")) > 0;
            case "Lt" -> compared(label, expression.at("/values/0")) < 0;
            default -> label.isMissingNode();
        };
    }

    /** What is no number is neither greater nor less. */
    private static int compared(JsonNode label, JsonNode value) {
        return Stream.of(label, value).allMatch(number -> number.asText().matches("-?\\d{1,18}"))
                ? Long.compare(Long.parseLong(label.asText()), Long.parseLong(value.asText()))
                : 0;
    }
}
