package io.kha.internal.engine;

import io.kha.Host;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A piece of work on a host that another thread can interrupt. The interrupt never reaches later work of the executor's thread. */
final class Task {
    final Host host;
    final boolean pause;
    final long created = System.nanoTime();

    /** What the run waits for meanwhile; empty for operations and reads. */
    final String awaited;

    boolean operations;

    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable Thread thread;
    private boolean interrupted;

    Task(Host host, boolean pause, String awaited) {
        this.awaited = awaited;
        this.host = host;
        this.pause = pause;
    }

    <T> T run(Tasks.Work<T> work) throws InterruptedException {
        try {
            enter();
            return work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw e;
        } finally {
            leave();
        }
    }

    private synchronized void enter() throws InterruptedException {
        if (interrupted) {
            throw new InterruptedException();
        }
        thread = Thread.currentThread();
    }

    private synchronized void leave() {
        thread = null;
        if (interrupted) {
            Thread.interrupted();
        }
        ended.countDown();
    }

    synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
        interrupted = true;
    }

    /** The end of the work. */
    CountDownLatch ended() {
        return ended;
    }
}
