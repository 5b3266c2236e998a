package io.kha;

import io.kha.internal.util.Shown;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the exceptions of a call's listeners instead of throwing them, so that a bug in a display cannot stop an upgrade halfway. An
 * {@link Error} still ends the call. Thread-safe.
 */
final class ListenerGuard {
    private final AtomicReference<@Nullable Exception> first = new AtomicReference<>();

    <T> Consumer<T> around(Consumer<? super T> listener) {
        return value -> run(() -> listener.accept(value));
    }

    /** Only the first exception is logged as an error, because a listener may fail on every event. */
    void run(Runnable listener) {
        try {
            listener.run();
        } catch (Exception e) { // other JVM languages throw checked exceptions too
            LoggerFactory.getLogger(Kha.class)
                    .atLevel(first.compareAndSet(null, e) ? Level.ERROR : Level.DEBUG)
                    .setCause(e)
                    .log("a listener has thrown an exception; the call goes on");
        }
    }

    /** Begins another call. */
    void reset() {
        first.set(null);
    }

    /** The first exception of this call. */
    Optional<Diagnostic> warning() {
        return Optional.ofNullable(first.get())
                .map(e -> Diagnostic.warning(
                                "listener",
                                "a listener has thrown " + Shown.plain(e.toString()),
                                "fix the listener; the log of io.kha.Kha has the stack trace")
                        .withCode(ErrorCode.INVALID_CALL));
    }
}
