package io.kha.lab;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/** Work that a thread repeats until it is closed. A round that throws ends it, and fails the test at the close. */
final class Repeated implements AutoCloseable {
    private final CompletableFuture<Void> rounds;
    private volatile boolean closed;

    /** Each round begins this long after the one before it began, or when that has ended. */
    Repeated(Duration period, Runnable round) {
        rounds = CompletableFuture.runAsync(
                () -> {
                    while (!closed) {
                        var next = Instant.now().plus(period);
                        round.run();
                        do {
                            OnTheLab.pause(Duration.ofMillis(100));
                        } while (!closed && Instant.now().isBefore(next));
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    /** Waits for the round that is under way. */
    @Override
    public void close() {
        closed = true;
        rounds.join();
    }
}
