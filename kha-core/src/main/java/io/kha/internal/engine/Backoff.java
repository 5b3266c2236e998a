package io.kha.internal.engine;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The pauses between retries. The last retry begins when the time is up, so any shorter outage is over by then. */
final class Backoff {
    /** Without jitter, so that a run can be replayed. */
    private static final IntervalFunction PAUSES =
            IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(1), 2, Duration.ofSeconds(10));

    private final Instant since;
    private final Duration limit;
    private Duration paused = Duration.ZERO;
    private int retries;
    private boolean over;

    Backoff(Instant since, Duration limit) {
        this.since = since;
        this.limit = limit;
        this.over = limit.isZero();
    }

    /** The pause before the next retry; empty after the last one. */
    Optional<Duration> next(Instant now) {
        if (over) {
            return Optional.empty();
        }
        // A clock that stands still or goes back must not make the wait endless.
        var left = limit.minus(Collections.max(List.of(paused, Duration.between(since, now))));
        var pause = Duration.ofMillis(PAUSES.apply(++retries));
        paused = paused.plus(pause);
        over = left.compareTo(pause) <= 0;
        return Optional.of(!over ? pause : left.isNegative() ? Duration.ZERO : left);
    }

    boolean isFirstRetry() {
        return retries == 1;
    }
}
