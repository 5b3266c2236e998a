package io.kha.internal.engine;

import io.kha.Host;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the step that another one waited for last, which explains how long an apply takes. Steps that did nothing do not count. */
final class Awaited {
    private record End(Graph.Node node, int number) {}

    private final Graph graph;
    private final Map<Host, End> onHost = new HashMap<>();
    private final Map<String, End> ofStep = new HashMap<>();
    private final Map<Graph.Node, End> ofGate = new HashMap<>();
    private int ended;

    Awaited(Graph graph) {
        this.graph = graph;
    }

    /** Notes the end of a step that has done something. */
    void worked(Graph.Node node) {
        ended(node, new End(node, ++ended));
    }

    /** Notes the end of a step that had nothing to do: who waited for this one waited for the step before. */
    void passed(Graph.Node node) {
        last(node).ifPresent(end -> ended(node, end));
    }

    private void ended(Graph.Node node, End end) {
        onHost.merge(node.host(), end, Awaited::later);
        ofStep.merge(node.place(), end, Awaited::later);
        if (!graph.gated(node).isEmpty()) {
            ofGate.put(node, end);
        }
    }

    /** The step whose end let this one begin; empty for the first steps of a run. */
    Optional<Graph.Node> before(Graph.Node node) {
        return last(node).map(End::node);
    }

    private Optional<End> last(Graph.Node node) {

        var gates = Stream.concat(graph.gates(node).stream(), graph.remoteGates(node).stream());
        return Stream.of(
                        Stream.of(node.host()).map(onHost::get),
                        graph.after(node).stream().map(ofStep::get),
                        gates.map(ofGate::get))
                .flatMap(ends -> ends)
                .filter(Objects::nonNull)
                .reduce(Awaited::later);
    }

    private static End later(End a, End b) {
        return a.number() > b.number() ? a : b;
    }
}
