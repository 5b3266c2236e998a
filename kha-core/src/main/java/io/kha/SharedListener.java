package io.kha;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Gives a listener one value at a time, from the threads of several calls. */
final class SharedListener<T> implements Consumer<T> {
    private final Consumer<? super T> listener;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Queue<T> late = new ConcurrentLinkedQueue<>();

    SharedListener(Consumer<? super T> listener) {
        this.listener = listener;
    }

    @Override
    public void accept(T value) {
        lock.lock();
        deliver(value);
    }

    /** Does not wait long for a listener that blocks another thread. That thread then delivers the value. */
    void offer(T value) {
        try {
            if (late.isEmpty() && lock.tryLock(500, TimeUnit.MILLISECONDS)) {
                deliver(value);
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        late.add(value);
        deliverLate();
    }

    private void deliver(T value) {
        try {
            deliverLate();
            listener.accept(value);
        } finally {
            lock.unlock();
            deliverLate();
        }
    }

    private void deliverLate() {
        while (!late.isEmpty() && lock.tryLock()) {
            try {
                var value = late.poll();
                if (value != null) {
                    listener.accept(value);
                }
            } catch (RuntimeException e) { // it must not end this thread's call
                LoggerFactory.getLogger(Kha.class).warn("a listener failed on a late event of another call", e);
            } finally {
                lock.unlock();
            }
        }
    }
}
