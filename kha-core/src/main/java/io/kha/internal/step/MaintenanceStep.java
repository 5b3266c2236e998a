package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;

/**
 * A step that few applies need. An apply leaves such a step out unless the plan shows it on some host, so that hosts do
 * not wait for each other in vain. A skipped step passes on none of its dependencies, so name every step that has to come before.
 */
public interface MaintenanceStep extends BuiltInStep {
    /** Hosts of a rolling step: the first is changed alone, then so many of the others at once. */
    record Group(List<Host> hosts, int atOnce) {}

    /** For a rolling step: its hosts in groups. Each group begins when the one before has ended. */
    default List<Group> groups(List<Host> hosts, Cluster cluster) {
        return List.of(new Group(hosts, 1));
    }

    /** For a rolling step whose gate is on other hosts: whether the gate also runs before the first host. */
    default boolean gatesFirstHost() {
        return false;
    }

    /** Whether an earlier run has begun the work on a host. Then no gate on other hosts holds it up: the gate may wait for its end. */
    default boolean hasBegun(Seen seen) {
        return false;
    }

    /** The definition's gates that a node has not passed since this step brought it back; see {@link GateCall}. */
    default List<Op> openGates(Seen seen, Fleet fleet) {
        return List.of();
    }

    /** The id of the step that a plan must show, or this one is left out. */
    default String shownAs() {
        return id();
    }
}
