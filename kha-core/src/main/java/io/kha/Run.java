package io.kha;

import io.kha.internal.document.Estimate;
import io.kha.internal.progress.Meter;
import io.kha.internal.util.Shown;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The handle of an apply that runs in the background. {@link Kha#start(Plan)} returns it. Thread-safe. */
public final class Run {
    private final CompletableFuture<Outcome> outcome;
    private final Meter meter;
    private final Cancellation cancellation;
    private final Calls calls;

    Run(CompletableFuture<Outcome> outcome, Meter meter, Cancellation cancellation, Calls calls) {
        this.outcome = outcome.whenComplete((_, _) -> meter.stop());
        this.meter = meter;
        this.cancellation = cancellation;
        this.calls = calls;
    }

    /**
     * The share of the plan's {@linkplain Plan#estimate() estimated time} that is done, from 0 to 1. It never falls, and it is 1 exactly
     * when the apply has succeeded.
     */
    public double progress() {
        boolean applied = outcome.state() == Future.State.SUCCESS && outcome.resultNow() instanceof Outcome.Applied;
        return applied ? 1 : meter.share();
    }

    /**
     * How long the apply is expected to go on; zero once it has ended. Empty while that is not known, as for a saved plan without an
     * {@linkplain Plan#estimate() estimate} until the apply has read the hosts.
     */
    public Optional<Duration> timeLeft() {
        return outcome.isDone() ? Optional.of(Duration.ZERO) : meter.timeLeft();
    }

    /** Stops this apply as {@link Cancellation#cancel()} does, without waiting for it. {@link #await()} then gives the outcome. */
    public void cancel() {
        cancellation.cancel();
    }

    /**
     * Waits for the end of the apply, and returns its outcome. Any thread may call this, also again.
     *
     * <p>An interrupt cancels the apply. This method still returns the outcome, within two seconds, and keeps the interrupt status.
     *
     * @throws KhaException if {@link Kha#apply(Plan)} would have thrown it
     */
    public Outcome await() {
        return await(Duration.ofNanos(Long.MAX_VALUE)).orElseThrow();
    }

    /** Like {@link #await()}, but returns empty if the apply has not ended within this time. The apply then goes on. */
    public Optional<Outcome> await(Duration timeout) {
        if (!outcome.isDone()) {
            calls.requireIdle(); // a listener would wait for itself
        }
        try {
            return Optional.of(outcome.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            cancel();
            Thread.currentThread().interrupt();
            return Optional.of(ended());
        } catch (ExecutionException _) {
            return Optional.of(ended());
        }
    }

    /** Waits despite interrupts, and throws what the apply has thrown. */
    private Outcome ended() {
        try {
            return outcome.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the progress and the time left, or how the apply has ended. */
    @Override
    public String toString() {
        return switch (outcome.state()) {
            case SUCCESS -> outcome.resultNow().toString();
            case FAILED -> "ended with " + Shown.plain(outcome.exceptionNow().toString());
            case CANCELLED -> "cancelled";
            case RUNNING ->
                (int) (100 * progress()) + "%"
                        + timeLeft()
                                .map(it -> ", " + Estimate.text(it) + " left")
                                .orElse("");
        };
    }
}
