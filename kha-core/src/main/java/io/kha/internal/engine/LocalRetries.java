package io.kha.internal.engine;

import io.kha.Event;
import io.kha.KhaException;
import io.kha.step.Fleet;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Retries this machine's own use of the network, such as DNS lookups and downloads, during an outage. */
public record LocalRetries(Connections connections, Duration limit, Supplier<Instant> clock, Consumer<Event> listener) {

    /** Work that is safe to repeat. */
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    /** Throws the last failure when the time since the first is up. */
    public <T> T run(Work<T> work, Predicate<KhaException> retryable) throws InterruptedException {
        Backoff backoff = null;
        while (true) {
            try {
                return work.run();
            } catch (KhaException e) {
                if (!retryable.test(e)) {
                    throw e;
                }
                if (backoff == null) {
                    backoff = new Backoff(clock.get(), limit);
                }
                pause(backoff, e);
            }
        }
    }

    private void pause(Backoff backoff, KhaException failure) throws InterruptedException {
        var pause = backoff.next(clock.get()).orElseThrow(() -> failure);
        if (backoff.isFirstRetry()) {
            var why = failure.diagnostics().getFirst();
            var text = "waiting up to " + limit.toSeconds() + " s for the network: " + why.what();
            listener.accept(new Event.Warned(why.where(), Outages.STEP, text));
        }
        connections.tasks().begin(); // as a task, so that a cancellation ends the pause
        connections.afterPause(Fleet.API, pause, () -> {});
        connections.tasks().drain();
    }
}
