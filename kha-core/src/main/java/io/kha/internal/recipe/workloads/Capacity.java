package io.kha.internal.recipe.workloads;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** What some nodes have left of each resource. They are sorted by it, so that a pod is not compared with all that are too full. */
final class Capacity {
    private final List<String> nodes;
    private final Function<String, Map<String, Double>> left;
    private final Map<String, List<String>> sorted = new HashMap<>();
    private int turn;

    /** @param left empty for a node that does not tell, which then takes everything */
    Capacity(List<String> nodes, Function<String, Map<String, Double>> left) {
        this.nodes = nodes;
        this.left = left;
    }

    /** A node with room for a pod beside what is reserved there. Nodes take turns, as the scheduler spreads pods too. */
    Optional<String> find(Pod pod, Map<String, Map<String, Double>> reserved, Predicate<String> allowed) {
        var candidates = nodes;
        for (var request : pod.requests.entrySet()) {
            var enough = having(request.getKey(), request.getValue());
            candidates = enough.size() < candidates.size() ? enough : candidates;
        }
        for (int i = 0; i < candidates.size(); i++) {
            var node = candidates.get(Math.floorMod(turn++, candidates.size()));
            var taken = reserved.getOrDefault(node, Map.of());
            if (allowed.test(node)
                    && pod.requests.entrySet().stream()
                            .allMatch(request -> request.getValue() + taken.getOrDefault(request.getKey(), 0.0)
                                    <= left(node, request.getKey()))) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** The resources of which none of the allowed nodes has enough for a pod, in words. */
    String lacking(Pod pod, Predicate<String> allowed) {
        var names = pod.requests.entrySet().stream()
                .filter(request ->
                        having(request.getKey(), request.getValue()).stream().noneMatch(allowed))
                .map(request -> request.getKey().equals("pods") ? "room for pods" : request.getKey())
                .toList();
        return names.isEmpty() ? "room for all that is requested" : String.join(" or ", names);
    }

    private List<String> having(String resource, double amount) {
        var rising = sorted.computeIfAbsent(
                resource,
                _ -> nodes.stream()
                        .sorted(Comparator.comparingDouble(node -> left(node, resource)))
                        .toList());
        int low = 0;
        for (int high = rising.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (left(rising.get(middle), resource) < amount) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return rising.subList(low, rising.size());
    }

    private double left(String node, String resource) {
        var amounts = left.apply(node);
        return amounts.isEmpty() ? Double.POSITIVE_INFINITY : amounts.getOrDefault(resource, 0.0);
    }
}
