package io.kha.internal.util;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * kha's own threads, which do not keep a program alive. They are platform threads: interrupting a virtual thread in a blocked write closes
 * the socket, so one cancellation could end a shared connection.
 */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Creates threads. */
    public static ExecutorService create(int number) {
        return Executors.newFixedThreadPool(
                number, Thread.ofPlatform().daemon().name("kha-", 1).factory());
    }

    /** Runs each action on a new thread, and waits for them until a {@link System#nanoTime()}. */
    public static void runUntil(List<Runnable> actions, long deadline) {
        var ended = new CountDownLatch(actions.size());
        for (var action : actions) {
            start("kha-close", () -> {
                try {
                    action.run();
                } finally {
                    ended.countDown();
                }
            });
        }
        await(ended, deadline);
    }

    /** A short wait of a thread that is stopping already. An interrupt does not end it, and is kept. */
    public static void await(CountDownLatch latch, long deadline) {
        try {
            var _ = latch.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            await(latch, deadline);
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the threads have ended, at most 10 seconds: a transport may ignore that its connection was closed. */
    public static void end(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public interface Call<T> {
        T run() throws IOException;
    }

    public static Thread start(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }

    /**
     * Runs a call that ignores interrupts, such as a DNS lookup, on its own thread, so that the caller can give up.
     *
     * @throws InterruptedIOException if the caller is cancelled, or interrupted; it keeps its interrupt status
     */
    public static <T> T call(String name, BooleanSupplier cancelled, Call<T> call) throws IOException {
        var task = new FutureTask<T>(call::run);
        start(name, task);
        while (!Thread.currentThread().isInterrupted() && !cancelled.getAsBoolean()) {
            try {
                return task.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                // ask again
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException e) {
                switch (e.getCause()) {
                    case Error error -> throw error;
                    case RuntimeException unchecked -> throw unchecked;
                    case IOException failed -> throw failed;
                    case null, default -> throw new IOException(e);
                }
            }
        }
        task.cancel(true);
        throw new InterruptedIOException("stopped");
    }
}
