package io.kha.internal.handover;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Finds out whether the controller's link is fast. The best stretch of any transfer counts: an average would blame the link for a busy
 * host. Thread-safe.
 */
public final class Link {
    /** So much of a file may lie in buffers when it counts as written: sshd's window. */
    private static final long BUFFERED = 2 << 20;

    private static final long SHORTEST = 2 * BUFFERED;
    private static final long LONGEST = 6 * BUFFERED;

    /** Bytes in a second: 200 Mbit/s. */
    private static final double FAST = 25e6;

    private final LongSupplier nanos;
    private volatile boolean fast;

    Link(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** A file begins to leave. The result takes the number of its bytes that are written so far, on one thread. */
    public LongConsumer begin() {
        return new LongConsumer() {
            private long from;
            private long since = nanos.getAsLong();

            @Override
            public void accept(long written) {
                var stretch = written - from;
                var now = nanos.getAsLong();
                if (stretch >= SHORTEST && stretch - BUFFERED >= FAST * (now - since) / 1e9) {
                    fast = true;
                }
                if (stretch >= LONGEST) {
                    from = written;
                    since = now;
                }
            }
        };
    }

    /** False until enough has been sent to tell. */
    boolean isFast() {
        return fast;
    }
}
