package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.step.Step;

/**
 * A step that few applies need. An apply leaves such a step out unless the plan shows it on some host, so that hosts do
 * not wait for each other in vain. A skipped step passes on none of its dependencies, so name every step that has to come before.
 */
public interface MaintenanceStep extends Step {
    /** For a rolling step: how many of its first hosts are changed alone, one at least. */
    default int alone(Cluster cluster) {
        return 1;
    }

    /** For a rolling step: how many of the other hosts are changed at once. */
    default int atOnce(Cluster cluster) {
        return 1;
    }

    /** The id of the step that a plan must show, or this one is left out. */
    default String shownAs() {
        return id();
    }
}
