package io.kha.ssh;

import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.kha.Host;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/** Connects again to a host that cannot be reached. */
final class Attempts {
    /** How many times longer a host that is busy with logins is left alone. */
    private static final int TURNED_AWAY = 4;

    private Attempts() {}

    static <T> T of(Settings settings, Host host, BooleanSupplier mayRepeat, Callable<T> connect)
            throws InterruptedException {
        var pauses = IntervalFunction.ofExponentialRandomBackoff(500, 2.0, 0.5);
        var retries = RetryConfig.custom()
                .maxAttempts(settings.connectAttempts)
                .intervalBiFunction((attempt, outcome) -> pauses.apply(attempt)
                        * (outcome.isLeft() && outcome.getLeft() instanceof TurnedAwayException ? TURNED_AWAY : 1))
                .retryOnException(e ->
                        mayRepeat.getAsBoolean() && e instanceof TransportException t && t.kind() == Kind.UNREACHABLE)
                .build();
        try {
            return Retry.of("connect " + host.name(), retries).executeCallable(connect);
        } catch (RuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException("connecting to " + host).initCause(e);
            }
            throw e;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new TransportException(Kind.UNREACHABLE, host.name(), String.valueOf(e.getMessage()), e);
        }
    }
}
