package io.kha.examples.temporal;

import io.kha.Cancellation;
import io.temporal.activity.ActivityExecutionContext;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends an activity's last event to Temporal every second, and turns Temporal's cancellation into kha's. */
final class Heartbeat implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    // A timer, because one operation can run for minutes without an event.
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Cancellation cancellation = Cancellation.create();
    private volatile Object progress = "reading the hosts";
    private volatile @Nullable RuntimeException reason;

    @SuppressWarnings("FutureReturnValueIgnored") // beat() keeps its exception
    Heartbeat(ActivityExecutionContext context) {
        timer.scheduleWithFixedDelay(
                () -> beat(context), INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void beat(ActivityExecutionContext context) {
        try {
            context.heartbeat(progress.toString());
        } catch (RuntimeException e) { // cancelled, timed out, or the worker shuts down
            reason = e;
            cancellation.cancel();
        }
    }

    void progress(Object event) {
        progress = event;
    }

    Cancellation cancellation() {
        return cancellation;
    }

    /** Throws Temporal's own exception, by which Temporal tells a cancellation from a failure. */
    void throwIfCancelled() {
        var thrown = reason;
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
