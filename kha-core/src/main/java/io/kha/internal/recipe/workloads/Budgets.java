package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads PodDisruptionBudgets and label selectors. */
public final class Budgets {
    private Budgets() {}

    static String namespace(JsonNode object) {
        return asText(object.at("/metadata/namespace"));
    }

    /** Whether the eviction of a pod that is not ready needs an allowed disruption too. */
    public static boolean keepsUnready(JsonNode budget) {
        int desired = budget.at("/status/desiredHealthy").asInt(0);
        return !asText(budget.at("/spec/unhealthyPodEvictionPolicy")).equals("AlwaysAllow")
                && (desired == 0 || budget.at("/status/currentHealthy").asInt(0) < desired);
    }

    /** Whether a budget's status is up to date, and no operator owns it, which may relax it for a cordoned node. */
    static boolean isSettled(JsonNode budget) {
        long generation = budget.at("/metadata/generation").asLong(0);
        return budget.at("/metadata/ownerReferences").isEmpty()
                && budget.at("/status/observedGeneration").asLong(generation) >= generation;
    }

    static boolean hasLabels(JsonNode wanted, JsonNode object) {
        var labels = object.at("/metadata/labels");
        return wanted.properties().stream().allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }

    /** Whether a label selector selects an object. */
    public static boolean selects(JsonNode selector, JsonNode object) {
        var labels = object.at("/metadata/labels");
        return hasLabels(selector.path("matchLabels"), object)
                && Lists.stream(selector.path("matchExpressions"))
                        .allMatch(expression -> holds(expression, labels.path(asText(expression.path("key")))));
    }

    /** Whether the value of a label meets a requirement of a selector. */
    static boolean holds(JsonNode expression, JsonNode label) {
        var among = Lists.stream(expression.path("values")).anyMatch(label::equals);
        return switch (asText(expression.path("operator"))) {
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
        return Stream.of(label, value).allMatch(number -> asText(number).matches("-?\\d{1,18}"))
                ? Long.compare(Long.parseLong(asText(label)), Long.parseLong(asText(value)))
                : 0;
    }
}
