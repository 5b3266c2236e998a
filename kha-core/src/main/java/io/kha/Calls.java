package io.kha;

import io.kha.internal.util.Libraries;

/** Lets a {@link Kha} do one call at a time, and none once it is closed. Guarded by the lock of that {@code Kha}. */
final class Calls {
    interface Blocking<T> {
        T run() throws InterruptedException;
    }

    private boolean working;
    private boolean closed;

    <T> T run(Blocking<T> work) {
        requireReady();
        working = true;
        try {
            return work.run();
        } catch (LinkageError e) {
            throw Libraries.mismatch(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedRunException(e);
        } finally {
            working = false;
        }
    }

    void requireReady() {
        if (closed) {
            throw new KhaException("this Kha is closed: create a new one");
        }
        requireIdle();
    }

    void requireIdle() {
        if (working) {
            throw new KhaException("a listener called kha during a run; call kha after the run has ended");
        }
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }
}
