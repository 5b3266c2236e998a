package io.kha.internal.shell;

import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads for work that may wait for a host forever. Each piece of work has its own daemon thread. While a connection is open, an idle
 * thread stays for {@value #KEPT_SECONDS} seconds, because a batch needs several threads and starting them is slow. Idle threads end with
 * the last connection. Thread-safe.
 *
 * @hidden
 */
public final class BackgroundThreads {
    /** The name of an idle thread. */
    static final String IDLE = "kha-idle";

    static final int KEPT_SECONDS = 10;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), BackgroundThreads::thread);
    private int connections;

    /** Notes that a connection was opened. */
    public synchronized void enter() {
        if (connections++ == 0) {
            threads.setKeepAliveTime(KEPT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Notes that a connection was closed. Its running work continues. */
    public synchronized void leave() {
        if (--connections == 0) {
            threads.setKeepAliveTime(0, TimeUnit.SECONDS); // wakes those without work, to end
        }
    }

    /**
     * Starts work at once. The thread's uncaught-exception handler receives what the work throws.
     *
     * @param name the name of the thread while the work runs
     * @return the end of the work; cancelling it interrupts work that has started
     */
    public Future<?> start(String name, Runnable work) {
        var task = new FutureTask<>(() -> named(name, work), null);
        threads.execute(task);
        return task;
    }

    private static void named(String name, Runnable work) {
        Thread thread = Thread.currentThread();
        thread.setName(name);
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        } finally {
            thread.setName(IDLE);
        }
    }

    /** Creates a thread that inherits neither thread locals nor the context class loader of the caller. */
    private static Thread thread(Runnable work) {
        var thread = Thread.ofPlatform()
                .daemon()
                .name(IDLE)
                .inheritInheritableThreadLocals(false)
                .unstarted(work);
        thread.setContextClassLoader(BackgroundThreads.class.getClassLoader());
        return thread;
    }
}
