package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Finds pods or nodes by their labels, so that no selector is compared with every object. */
final class LabelIndex<T> {
    private final Map<String, List<T>> index = new HashMap<>();

    LabelIndex(Collection<T> all, Function<T, JsonNode> json) {
        for (var each : all) {
            var object = json.apply(each);
            var namespace = Budgets.namespace(object);
            var keys = new HashSet<>(List.of(namespace, key(namespace, "metadata.name", object.at("/metadata/name"))));
            object.at("/metadata/labels")
                    .properties()
                    .forEach(label -> keys.add(key(namespace, label.getKey(), label.getValue())));
            keys.forEach(
                    key -> index.computeIfAbsent(key, _ -> new ArrayList<>()).add(each));
        }
    }

    /** The objects that meet the narrowest of some labels and of a selector's requirements. The caller tests the others. */
    List<T> candidates(String namespace, JsonNode labels, JsonNode selector) {
        var choices = new ArrayList<List<List<T>>>();
        labels.properties()
                .forEach(label -> choices.add(List.of(get(key(namespace, label.getKey(), label.getValue())))));
        for (var requirement : selector.findParents("operator")) {
            if (asText(requirement.path("operator")).equals("In") && requirement.has("values")) {
                choices.add(Lists.stream(requirement.path("values"))
                        .distinct()
                        .map(value -> get(key(namespace, asText(requirement.path("key")), value)))
                        .toList());
            }
        }
        return choices.stream()
                .min(Comparator.comparingInt(
                        lists -> lists.stream().mapToInt(List::size).sum()))
                .map(lists -> lists.size() == 1
                        ? lists.getFirst()
                        : lists.stream().flatMap(List::stream).toList())
                .orElseGet(() -> get(namespace));
    }

    private List<T> get(String key) {
        return index.getOrDefault(key, List.of());
    }

    private static String key(String namespace, String label, JsonNode value) {
        return namespace + " " + label + "=" + asText(value);
    }
}
