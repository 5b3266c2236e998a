package io.kha;

/** A token that stops an apply. Thread-safe. A cancellation is final: use a new token for the next apply. */
public final class Cancellation {
    private volatile boolean cancelled;

    private Cancellation() {}

    /** Creates a token that is not cancelled. */
    public static Cancellation create() {
        return new Cancellation();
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
