package io.kha.internal.engine;

import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.util.Lists;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which steps are done and which hosts may continue. A host is only looked at after something it waits for is done, so the cost of a
 * run does not grow with the number of waiting hosts.
 */
final class Schedule {
    private final Graph graph;
    private final List<Host> hosts;
    private final Map<Host, Integer> order = new HashMap<>();
    private final Set<Graph.Node> done = new HashSet<>();
    private final Set<Graph.Node> skipped = new HashSet<>();
    private final Map<String, Integer> left = new HashMap<>();
    private final Map<Host, Integer> next = new HashMap<>();
    private final TreeSet<Integer> awake = new TreeSet<>();

    Schedule(Graph graph) {
        this.graph = graph;
        this.hosts = List.copyOf(graph.hosts());
        for (int i = 0; i < hosts.size(); i++) {
            order.put(hosts.get(i), i);
            awake.add(i);
        }
        graph.nodes().stream().filter(n -> !n.isGate()).forEach(n -> left.merge(n.place(), 1, Integer::sum));
    }

    /** Marks a node as done and wakes the hosts that waited for it. */
    void done(Graph.Node node) {
        if (!done.add(node)) {
            return;
        }
        graph.gated(node).forEach(n -> wake(n.host()));
        for (var gate : graph.remoteGates(node)) { // nobody waits for it any more
            done(gate);
            wake(gate.host());
        }
        if (!node.isGate() && left.merge(node.place(), -1, Integer::sum) == 0) {
            graph.before(node).forEach(id -> graph.at(id).forEach(n -> wake(n.host())));
        }
    }

    /** Leaves out a node of an absent host. The node still waits for its turn: otherwise the hosts before and after would go at once. */
    void skip(Graph.Node node) {
        if (node.isGate()) {
            done(node);
        } else {
            skipped.add(node);
        }
    }

    boolean isSkipped(Graph.Node node) {
        return skipped.contains(node);
    }

    /** Whether the hosts before are done with a rolling step. */
    boolean hasTurn(Graph.Node node) {
        return done.containsAll(graph.gates(node));
    }

    boolean isDone(Graph.Node node) {
        return done.contains(node);
    }

    /** Whether everything is done. */
    boolean complete() {
        return done.size() == graph.nodes().size();
    }

    /** The nodes that are not done, in the order of the graph. */
    List<Graph.Node> open() {
        return graph.nodes().stream().filter(n -> !done.contains(n)).toList();
    }

    /** The part of a plan that is not done, as a plan. Hosts that were changed no longer look as they did when the plan was made. */
    Plan remaining(Plan plan, int executions, Set<String> changed) {
        var left =
                open().stream().map(n -> n.step().id() + "@" + n.host().name()).collect(Collectors.toSet());
        var steps = plan.steps().stream()
                .filter(s -> left.contains(s.id() + "@" + s.host()) || !graph.has(s.id())) // see MissingSteps
                .map(s -> new PlannedStep(
                        s.id(),
                        s.title(),
                        s.host(),
                        s.reason(),
                        s.ops(),
                        s.open(),
                        s.diff(),
                        ReadDigests.after(s, changed),
                        s.losses()))
                .toList();
        return PlanInternals.changed(
                plan,
                parts -> parts.replaceSteps(
                        LossBounds.carriedOver(plan, steps, graph),
                        Lists.concat(UnfitWorkers.in(plan), plan.postponed()),
                        executions));
    }

    /** Whether all gates on other hosts that a change of this node waits for are done. */
    boolean remoteGatesDone(Graph.Node node) {
        return done.containsAll(graph.remoteGates(node));
    }

    /** Whether every node of other hosts that this one waits for is done. */
    boolean ready(Graph.Node node) {
        return hasTurn(node) && graph.after(node).stream().allMatch(id -> left.getOrDefault(id, 0) == 0);
    }

    /** The nodes of a host from the first that is not done. */
    List<Graph.Node> from(Host host) {
        var nodes = graph.on(host);
        int at = next.getOrDefault(host, 0);
        while (at < nodes.size() && done.contains(nodes.get(at))) {
            at++;
        }
        next.put(host, at);
        return nodes.subList(at, nodes.size());
    }

    /** Notes that a host may be able to continue. */
    void wake(Host host) {
        var at = order.get(host);
        if (at != null) {
            awake.add(at);
        }
    }

    /** Returns and removes the first host that may be able to continue; null if there is none. */
    @Nullable
    Host awake() {
        var at = awake.pollFirst();
        return at == null ? null : hosts.get(at);
    }
}
