package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.step.Anchored;
import io.kha.step.Placement;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Makes the place of {@link Anchored} steps hold across hosts. That depends on which steps have hosts in this cluster and this run. */
record Insertions(Graph graph, List<Placement> all, List<String> ids) {

    static void order(Graph graph, List<Placement> all) {
        var insertions = new Insertions(
                graph, all, all.stream().map(it -> it.step().id()).toList());
        for (int place = 0; place < all.size(); place++) {
            if (all.get(place).where() instanceof Anchored step
                    && !insertions.at(place).isEmpty()) {
                insertions.order(place, step);
            }
        }
    }

    private void order(int place, Anchored step) {
        int anchor = ids.indexOf(step.anchor());
        // These rolling steps reach their last host only after the first one has passed this place.
        var rolling = IntStream.rangeClosed(0, place)
                .filter(i -> all.get(i).rolling() && !at(i).isEmpty())
                .filter(i -> i == anchor || ids.indexOf(all.get(i).gate()) >= place)
                .boxed()
                .toList();
        lastStepsBefore(rolling.isEmpty() ? place : rolling.getFirst()).forEach(id -> graph.follow(ids.get(place), id));
        if (anchor < 0) {
            return; // the recipe was made without it since
        }
        if (rolling.stream().anyMatch(i -> i == anchor || hasGateOnItsHosts(i))) {
            orderOtherHosts(place, step);
        } else if (step.before()) { // the steps of add-ons lie between, if their series is the anchor
            IntStream.rangeClosed(place + 1, anchor).forEach(i -> graph.follow(ids.get(i), ids.get(place)));
        } else if (anchor < place) {
            graph.follow(ids.get(place), step.anchor());
        }
    }

    /** Only each host's last step, because every awaited step ends a batch. */
    private Collection<String> lastStepsBefore(int place) {
        var earlier = Set.copyOf(ids.subList(0, place));
        var last = new LinkedHashMap<Host, String>();
        graph.nodes().stream()
                .filter(node -> earlier.contains(node.place()))
                .forEach(node -> last.put(node.host(), node.place()));
        return last.values();
    }

    private boolean hasGateOnItsHosts(int place) {
        return at(place).stream().anyMatch(node -> graph.at(all.get(place).gate(), node.host()) != null);
    }

    /** A host that has the anchor too runs both steps in its turn. Any other host is ordered against all hosts of the anchor. */
    private void orderOtherHosts(int place, Anchored step) {
        for (var node : at(place)) {
            if (graph.at(step.anchor(), node.host()) == null) {
                graph.at(step.anchor())
                        .forEach(step.before() ? it -> graph.hold(it, node) : it -> graph.hold(node, it));
            }
        }
    }

    private Collection<Graph.Node> at(int place) {
        return graph.at(ids.get(place));
    }
}
