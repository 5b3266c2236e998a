package io.kha.internal.step;

import io.kha.step.Fleet;

/** A fleet that shows the changes of a plan's earlier steps as if they were made. */
public interface PlannedFleet extends Fleet {
    /** The same hosts as they are now, without those changes. */
    Fleet unchanged();

    /** {@link #unchanged()} of any fleet. */
    static Fleet unchanged(Fleet fleet) {
        return fleet instanceof PlannedFleet planned ? planned.unchanged() : fleet;
    }
}
