package io.kha.cli;

import io.kha.Cancellation;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Turns Ctrl-C and SIGTERM into a cancellation, and keeps the JVM alive until the work has stopped and said where. */
final class Interruption {
    private static volatile CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(true);

    private Interruption() {}

    /** Runs when the JVM ends, once the work has stopped. */
    static void atExit(Runnable last) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            latest.join();
            last.run();
        }));
    }

    static <T> T cancelsDrill(PrintStream err, Function<Cancellation, T> work) {
        return cancels(err, "kha first restarts the components that the drill stopped.", Cancellation.create(), work);
    }

    static <T> T cancels(PrintStream err, Cancellation cancellation, Function<Cancellation, T> work) {
        var note = "commands that are running on the hosts go on. Run the same command again to continue.";
        return cancels(err, note, cancellation, work);
    }

    private static <T> T cancels(
            PrintStream err, String note, Cancellation cancellation, Function<Cancellation, T> work) {
        Runnable stop = () -> {
            err.println("\nStopping: " + note);
            cancellation.cancel();
        };
        return stoppedBy(stop, () -> work.apply(cancellation));
    }

    /** For work on this machine, which removes its unfinished file when it is interrupted. */
    static <T> T interrupts(Supplier<T> work) {
        return stoppedBy(Thread.currentThread()::interrupt, work);
    }

    /** For a check, which removes its test pods and probes when it is interrupted. */
    static <T> T cleansUp(PrintStream err, Supplier<T> work) {
        var worker = Thread.currentThread();
        Runnable stop = () -> {
            err.println("\nStopping: kha first removes the test pods and probes that this check started.");
            worker.interrupt();
        };
        return stoppedBy(stop, work);
    }

    private static <T> T stoppedBy(Runnable stop, Supplier<T> work) {
        var ended = new CompletableFuture<Boolean>();
        // The hook stays, because one cannot be removed once the JVM is stopping.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended.isDone()) {
                stop.run();
                ended.join();
            }
        }));
        latest = ended;
        try {
            return work.get();
        } finally {
            ended.complete(true);
        }
    }
}
