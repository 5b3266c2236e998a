package io.kha.internal.util;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Runs a call that ignores interrupts, such as a DNS lookup, on its own thread, so that the caller can give up. */
public final class SideThread {
    private SideThread() {}

    public interface Call<T> {
        T run() throws IOException;
    }

    public static void start(String name, Runnable work) {
        var thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** @throws InterruptedIOException if the caller is cancelled, or interrupted; it keeps its interrupt status */
    public static <T> T call(String name, BooleanSupplier cancelled, Call<T> call) throws IOException {
        var task = new FutureTask<T>(call::run);
        start(name, task);
        while (!Thread.currentThread().isInterrupted() && !cancelled.getAsBoolean()) {
            try {
                return task.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // ask again
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                if (e.getCause() instanceof RuntimeException unchecked) {
                    throw unchecked;
                }
                throw e.getCause() instanceof IOException failed ? failed : new IOException(e);
            }
        }
        task.cancel(true);
        throw new InterruptedIOException("stopped");
    }
}
