package io.kha.ssh;

import io.kha.internal.shell.BackgroundThreads;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Calls that might wait for a host for ever. Each runs beside the caller, so that the caller can give up.
 *
 * <p>They need platform threads. A call is cancelled by an interrupt, and interrupting a virtual thread in a blocked write closes the
 * socket, which would end the connection for everyone who shares it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // results and exceptions arrive by futures of its own
final class Bounded {
    private static final Duration POLL = Duration.ofMillis(100);

    private Bounded() {}

    /**
     * Waits for a call to end.
     *
     * @param abort breaks what the call waits for, when the time has passed or the caller is interrupted
     * @throws Exception what the call threw, or {@link TimeoutException}
     */
    static <T> T call(BackgroundThreads background, String name, Duration limit, Callable<T> work, Runnable abort)
            throws Exception {
        return call(background, name, limit, () -> false, work, abort);
    }

    /** The same, but the time has also passed as soon as {@code overdue} holds. */
    static <T> T call(
            BackgroundThreads background,
            String name,
            Duration limit,
            BooleanSupplier overdue,
            Callable<T> work,
            Runnable abort)
            throws Exception {
        var task = new FutureTask<>(work);
        background.start(name, task);
        boolean ended = false;
        try {
            T result = await(task, System.nanoTime() + limit.toNanos(), overdue);
            ended = true;
            return result;
        } catch (ExecutionException e) {
            ended = true;
            throw cause(e);
        } finally {
            if (!ended) {
                abort.run();
                task.cancel(true);
            }
        }
    }

    private static <T> T await(FutureTask<T> task, long end, BooleanSupplier overdue)
            throws ExecutionException, InterruptedException, TimeoutException {
        while (true) {
            try {
                return task.get(Math.min(end - System.nanoTime(), POLL.toNanos()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (System.nanoTime() - end >= 0 || overdue.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Waits for something to open, and breaks nothing when it does not: its thread goes on until the host answers or the connection
     * ends.
     *
     * @param late is given what opened after the time had passed or the caller was interrupted
     * @throws Exception what the call threw, or {@link TimeoutException}
     */
    static <T> T open(BackgroundThreads background, String name, Duration limit, Callable<T> work, Consumer<T> late)
            throws Exception {
        var opened = new CompletableFuture<T>();
        background.start(name, () -> {
            try {
                T result = work.call();
                if (!opened.complete(result)) {
                    late.accept(result);
                }
            } catch (Throwable e) { // passed on to the waiting thread
                opened.completeExceptionally(e);
            }
        });
        try {
            return opened.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw cause(e);
        } catch (InterruptedException | TimeoutException e) {
            if (!opened.cancel(false) && !opened.isCompletedExceptionally()) {
                late.accept(opened.join()); // it opened at the last moment
            }
            throw e;
        }
    }

    /** What the work threw; an error, such as a class that a library lacks, is thrown as it is. */
    private static Exception cause(ExecutionException e) {
        return switch (e.getCause()) {
            case Error error -> throw error;
            case Exception cause -> cause;
            case null, default -> e;
        };
    }
}
