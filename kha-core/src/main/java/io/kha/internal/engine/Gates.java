package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The gates of rolling steps that are placed on other hosts, such as the API. A gate only runs when the next host is about to be changed,
 * and after a fresh read. If no host needs a change, the gates cost nothing.
 */
final class Gates {
    private final Graph graph;
    private final Schedule schedule;
    private final Set<Graph.Node> asked = new HashSet<>();
    private final Set<Graph.Node> read = new HashSet<>();

    /** The hosts of gates that were read after the last change had ended. The hosts of a batch share that read, and start together. */
    private final Set<Host> readSinceChange = new HashSet<>();
    /** The ids of steps that have changed a host. */
    private final Set<String> changed = new HashSet<>();

    Gates(Graph graph, Schedule schedule) {
        this.graph = graph;
        this.schedule = schedule;
    }

    /** Whether a change has to wait for gates. Starts these gates. */
    boolean hold(Graph.Node node, Fleet fleet) {
        if (node.step() instanceof MaintenanceStep step && step.hasBegun(fleet.seen(node.host()))) {
            return false;
        }
        for (var gate : graph.remoteGates(node)) {
            if (!schedule.isDone(gate) && asked.add(gate)) {
                schedule.wake(gate.host());
            }
        }
        return !schedule.remoteGatesDone(node);
    }

    /** Whether this is a gate that no host waits for yet. */
    boolean unasked(Graph.Node node) {
        return node.isGate() && !asked.contains(node);
    }

    /** Whether the host of this node must be read again before the node decides; true only once. */
    boolean outdated(Graph.Node node) {
        var late =
                node.isGate() || graph.rollingStepsOf(node.step().id()).stream().anyMatch(changed::contains);
        return late && read.add(node) && (readSinceChange.add(node.host()) || !node.isGate());
    }

    /** Notes that these steps have changed their hosts. */
    void changed(Collection<Graph.Node> nodes) {
        readSinceChange.clear();
        nodes.forEach(node -> changed.add(node.step().id()));
    }
}
