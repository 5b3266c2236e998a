package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.util.DaemonThreads;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs this machine's blocking work, such as hashing, unpacking and DNS lookups, on another thread. Listeners may only
 * be called on the deciding thread, which thus stays free to report the wait.
 */
public final class LocalWork {
    static final Host THIS_MACHINE = Host.of("", "");

    private final Tasks tasks;
    private final BlockingQueue<Runnable> posted = new LinkedBlockingQueue<>();
    private final Semaphore delivered = new Semaphore(0);
    private volatile @Nullable Thread worker;

    LocalWork(Tasks tasks) {
        this.tasks = tasks;
    }

    /** Returns when the work has ended. A cancellation, an interrupt or a listener's exception interrupts it. */
    public <T> T run(String awaited, LocalRetries.Work<T> work) throws InterruptedException {
        var task = new Task(THIS_MACHINE, false, awaited);
        var result = new FutureTask<T>(() -> task.run(work::run));
        var thread = DaemonThreads.start("kha-local", LogContext.around(() -> {
            worker = Thread.currentThread();
            result.run();
            posted.add(() -> {});
        }));
        try {
            while (!result.isDone()) {
                tasks.tick(List.of(task));
                var next = posted.poll(50, TimeUnit.MILLISECONDS);
                if (next != null) {
                    next.run();
                }
            }
            return result.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case InterruptedException interrupted -> throw interrupted;
                case Error error -> throw error;
                case RuntimeException unchecked -> throw unchecked;
                case null, default -> throw new IllegalStateException(e);
            }
        } finally {
            task.interrupt();
            delivered.release(Integer.MAX_VALUE / 2); // nobody listens any more
            join(thread); // it may be writing to a directory that close() removes
            delivered.drainPermits();
            posted.clear();
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException _) {
            join(thread);
            Thread.currentThread().interrupt();
        }
    }

    /** Reports a wait, if that is due, before work that has to stay on the deciding thread. */
    public void before(String awaited) throws InterruptedException {
        tasks.tick(List.of(new Task(THIS_MACHINE, false, awaited)));
    }

    /** Calls a listener on the deciding thread, and waits for it. */
    public void tell(Runnable listener) {
        if (!Thread.currentThread().equals(worker)) {
            listener.run();
            return;
        }
        posted.add(() -> {
            listener.run();
            delivered.release();
        });
        delivered.acquireUninterruptibly();
    }
}
