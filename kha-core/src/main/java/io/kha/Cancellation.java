package io.kha;

import java.util.Optional;

/** A token that stops an apply. Thread-safe. A cancellation is final: use a new token for the next apply. */
public final class Cancellation {
    private final Optional<MaintenanceWindow> window;
    private volatile boolean cancelled;

    private Cancellation(Optional<MaintenanceWindow> window) {
        this.window = window;
    }

    /** Creates a token that is not cancelled. */
    public static Cancellation create() {
        return new Cancellation(Optional.empty());
    }

    /**
     * Creates a token with which an apply begins no further node once the window has closed, and finishes those that it has begun. An
     * apply that starts outside the window changes nothing, except that hosts may join while drains wait for it. If work remains, the outcome is {@link Outcome.Cancelled}, with a reason.
     */
    public static Cancellation outside(MaintenanceWindow window) {
        return new Cancellation(Optional.of(window));
    }

    /** The window of {@link #outside}. */
    public Optional<MaintenanceWindow> window() {
        return window;
    }

    /**
     * Asks the apply to stop. Running operations finish and are checked; no new ones start. A wait for the Kubernetes API ends at once. A
     * wait on a host counts as a running operation: it ends when its condition is met, or fails at its deadline (several minutes in
     * the standard recipe). Further calls have no effect.
     */
    public void cancel() {
        cancelled = true;
    }

    /** Returns whether {@link #cancel()} was called. */
    public boolean isCancelled() {
        return cancelled;
    }
}
