package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.MaintenanceStep;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds a node's turn for the maintenance window, the definition's gates and kured's lock. */
final class NodeTurns {
    private record Turn(Graph.Node node, Op op) {}

    private final Graph graph;
    private final Schedule schedule;
    private final GateTries tries;
    private final ClosingTime closing;
    private final KuredTurns kured;
    private final Set<Graph.Node> begun = new HashSet<>();
    private final Map<Graph.Node, Set<Op>> passed = new HashMap<>();
    private final Map<Turn, Set<Host>> waiting = new HashMap<>();

    /** The gates at which an earlier run has stopped. No node begins before they pass, whatever the order of this run. */
    private final List<Turn> inherited = new ArrayList<>();

    NodeTurns(Graph graph, Schedule schedule, GateTries tries, ClosingTime closing, KuredTurns kured) {
        this.kured = kured;
        this.graph = graph;
        this.schedule = schedule;
        this.tries = tries;
        this.closing = closing;
    }

    /** To be called when the hosts are locked and read. */
    void begin(Fleet fleet) {
        for (var node : graph.nodes()) {
            if (node.step() instanceof MaintenanceStep step
                    && fleet.answers(node.host())
                    && !schedule.isSkipped(node)) {
                step.openGates(fleet.seen(node.host()), fleet).forEach(op -> inherited.add(new Turn(node, op)));
            }
        }
    }

    /**
     * Those of a step's operations that may run now: up to the next gate. If there are none, the host is woken when there may be.
     *
     * @param first whether the host has no earlier operations to run first
     */
    List<Op> allowed(Graph.Node node, List<Op> ops, Fleet fleet, boolean first) {
        boolean begins = ClosingTime.applies(node.step())
                && !begun.contains(node)
                && !GateCall.isBack(ops)
                && !(node.step() instanceof MaintenanceStep step && step.hasBegun(fleet.seen(node.host())));
        if (begins && closing.holds()) {
            return List.of();
        }
        var left = ops.stream()
                .dropWhile(op ->
                        GateCall.is(op) && passed.getOrDefault(node, Set.of()).contains(op))
                .toList();
        var next = begins && !inherited.isEmpty() ? inherited.getFirst() : new Turn(node, left.getFirst());
        if (GateCall.is(next.op())) {
            if (first) {
                await(next, node.host());
            }
            return List.of();
        }
        if (kured.holds(node, ops)) {
            return List.of();
        }
        begun.add(node);
        passed.remove(node); // a gate that was inherited has to pass again after this drain
        return left.stream().takeWhile(op -> !GateCall.is(op)).toList();
    }

    private void await(Turn turn, Host host) {
        boolean runs = waiting.containsKey(turn);
        var hosts = waiting.computeIfAbsent(turn, _ -> new HashSet<>());
        hosts.add(host);
        if (!runs) {
            tries.start(turn.node(), (Op.AwaitGate) turn.op(), () -> {
                passed.computeIfAbsent(turn.node(), _ -> new HashSet<>()).add(turn.op());
                inherited.remove(turn);
                waiting.remove(turn);
                hosts.forEach(schedule::wake);
            });
        }
    }
}
