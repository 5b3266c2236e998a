package io.kha.internal.engine;

import io.kha.internal.util.SideThread;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** kha's own threads, which do not keep a program alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Creates threads. */
    public static ExecutorService create(int number) {
        var count = new AtomicInteger();
        return Executors.newFixedThreadPool(number, task -> {
            var thread = new Thread(task, "kha-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Runs each action on a new thread, and waits for them until a {@link System#nanoTime()}. */
    static void runUntil(List<Runnable> actions, long deadline) {
        var ended = new CountDownLatch(actions.size());
        for (var action : actions) {
            SideThread.start("kha-close", () -> {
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
    static void await(CountDownLatch latch, long deadline) {
        try {
            boolean unused = latch.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            await(latch, deadline);
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the threads have ended, at most 10 seconds: a transport may ignore that its connection was closed. */
    public static void end(ExecutorService threads) {
        threads.shutdownNow();
        try {
            threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
