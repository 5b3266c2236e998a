package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Keeps writing to a cluster while its first two masters are wiped. */
final class WipedMasters {
    private WipedMasters() {}

    /** Returns the names for which {@code create} has succeeded. */
    static List<String> underWrites(LabScript script, Predicate<String> create) {
        var confirmed = new CopyOnWriteArrayList<String>();
        var over = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(
                () -> {
                    while (!over.get()) {
                        var name = "write-" + System.nanoTime();
                        if (create.test(name)) {
                            confirmed.add(name);
                        }
                    }
                },
                Thread.ofPlatform()::start);
        try {
            for (var master : List.of("master-1", "master-2")) {
                int wanted = confirmed.size() + 10;
                for (int seconds = 0; confirmed.size() < wanted; seconds++) {
                    assertTrue(seconds < 120, "writes have stopped before the loss of " + master);
                    OnTheLab.pause(Duration.ofSeconds(1));
                }
                script.wipe(master);
            }
        } finally {
            over.set(true);
            writer.join();
        }
        return confirmed;
    }
}
