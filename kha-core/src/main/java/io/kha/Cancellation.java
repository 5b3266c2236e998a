package io.kha;

import io.kha.internal.util.CheckReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A token that stops an apply, on request or at a deadline. Thread-safe. A cancellation is final: use a new token for the next apply. */
public final class Cancellation {
    private final Optional<MaintenanceWindow> window;
    private final @Nullable Cancellation parent;
    private final @Nullable Duration limit;
    private final long created = System.nanoTime();
    private volatile boolean cancelled;

    private Cancellation(Optional<MaintenanceWindow> window, @Nullable Cancellation parent, @Nullable Duration limit) {
        this.window = window;
        this.parent = parent;
        this.limit = limit;
    }

    /** Creates a token that is not cancelled. */
    public static Cancellation create() {
        return new Cancellation(Optional.empty(), null, null);
    }

    /**
     * Creates a token that cancels itself when this much real time has passed from now, also with simulated hosts. With zero or less it is
     * cancelled from the start.
     */
    public static Cancellation after(Duration limit) {
        return create().orAfter(limit);
    }

    /**
     * Returns a new token with the same window, which is cancelled with this one or {@linkplain #after after a time}. Cancelling the new token
     * does not cancel this one.
     */
    @CheckReturnValue
    public Cancellation orAfter(Duration limit) {
        return new Cancellation(window, this, Objects.requireNonNull(limit, "limit"));
    }

    /** Like {@link #orAfter}, without a deadline of its own. */
    Cancellation child() {
        return new Cancellation(window, this, null);
    }

    /**
     * Creates a token with which an apply begins no further node once the window has closed, and finishes those that it has begun. An
     * apply that starts outside the window changes nothing, except that hosts may join while drains wait for it. If work remains, the outcome is {@link Outcome.Postponed}.
     */
    public static Cancellation outside(MaintenanceWindow window) {
        return new Cancellation(Optional.of(window), null, null);
    }

    /** The window of {@link #outside}. */
    public Optional<MaintenanceWindow> window() {
        return window;
    }

    /**
     * Stops the apply, which unlocks the hosts and returns within two seconds. Steps that end in the first second are still checked and
     * counted. A command that is running on a host is not killed: it goes on, and the next apply waits for it. Further calls have no effect.
     */
    public void cancel() {
        cancelled = true;
    }

    /** Returns whether {@link #cancel()} was called or the deadline has passed. */
    public boolean isCancelled() {
        return isRequested() || isExpired();
    }

    Outcome beforeStart(Plan plan) {
        return new Outcome.Cancelled(code(), 0, plan, List.of(), List.of());
    }

    /** Gives an apply that only the deadline has stopped the code for that. */
    Outcome explain(Outcome outcome) {
        return outcome instanceof Outcome.Cancelled it
                ? new Outcome.Cancelled(code(), it.changes(), it.remaining(), it.changedHosts(), it.unverifiedSteps())
                : outcome;
    }

    ErrorCode code() {
        return isExpired() && !isRequested() ? ErrorCode.DEADLINE_EXCEEDED : ErrorCode.CANCELLED;
    }

    private boolean isRequested() {
        return cancelled || (parent != null && parent.isRequested());
    }

    private boolean isExpired() {
        return (limit != null && Duration.ofNanos(System.nanoTime() - created).compareTo(limit) >= 0)
                || (parent != null && parent.isExpired());
    }
}
