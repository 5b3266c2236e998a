package io.kha.internal.util;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long a call waits for the first sign of life from a host. While no other host has answered, or others still arrive, it may be the
 * network that is slow. Thread-safe.
 *
 * @hidden
 */
public final class Patience {
    /** TCP sends its third SYN after three seconds. */
    public static final Duration SILENCE = Duration.ofSeconds(4);

    /** A scoped value, so that it reaches a transport through the wrappers of programs. */
    private static final ScopedValue<Patience> LENT = ScopedValue.newInstance();

    private volatile @Nullable Long lastArrival;

    /** That of the call for which this thread connects; an endless one if there is none. */
    public static Patience current() {
        return LENT.isBound() ? LENT.get() : new Patience();
    }

    /** Runs work on this thread, with this as the {@link #current()} one. */
    public <T, X extends Throwable> T lendTo(ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(LENT, this).call(work);
    }

    /** Notes that a host has answered for the first time. */
    public void arrived() {
        lastArrival = System.nanoTime();
    }

    /** Whether to give up a host that has been silent since this {@link System#nanoTime()}. */
    public boolean isOver(long since) {
        var last = lastArrival;
        long now = System.nanoTime();
        return last != null && Math.min(now - since, now - last) >= SILENCE.toNanos();
    }
}
