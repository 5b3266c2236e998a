package io.kha.internal.step;

/** A step that drains nodes. Its first drain waits for the gate too, because the pods of an earlier one may not run yet. */
public interface EvictingStep extends MaintenanceStep, Destructive {
    @Override
    default boolean gatesFirstHost() {
        return true;
    }

    @Override
    default boolean drains() {
        return true;
    }
}
