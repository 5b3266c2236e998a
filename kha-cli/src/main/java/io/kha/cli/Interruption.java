package io.kha.cli;

import io.kha.Cancellation;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Turns Ctrl-C and SIGTERM into a cancellation, and keeps the JVM alive until the work has stopped and said where. */
final class Interruption {
    private Interruption() {}

    static <T> T cancels(PrintStream err, Function<Cancellation, T> work) {
        var cancellation = Cancellation.create();
        var ended = new CompletableFuture<Boolean>();
        // The hook stays, because one cannot be removed once the JVM is stopping.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended.isDone()) {
                err.println(
                        "\nStopping: what is running on the hosts ends first. Run the same command again to go on.");
                cancellation.cancel();
                ended.join();
            }
        }));
        try {
            return work.apply(cancellation);
        } finally {
            ended.complete(true);
        }
    }
}
