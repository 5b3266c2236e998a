package io.kha.internal.download;

import io.kha.ErrorCode;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;

/** Ends a download that was cancelled, or whose thread was interrupted. */
final class Stop {
    /** How long a wait lasts before it looks again. */
    static final int MILLIS = 100;

    private Stop() {}

    static boolean isAsked(Watcher watcher) {
        return Thread.currentThread().isInterrupted() || watcher.isCancelled();
    }

    static void check(Watcher watcher) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("the download was interrupted");
        }
        if (watcher.isCancelled()) {
            throw ErrorCode.CANCELLED.exception("the download was cancelled", "run the same call again to continue it");
        }
    }

    /** A stream that asks the watcher at each write, so that a long copy can be cancelled. */
    static OutputStream watched(OutputStream target, Watcher watcher) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                if (isAsked(watcher)) {
                    throw new InterruptedIOException("stopped");
                }
                out.write(bytes, from, count);
            }
        };
    }

    static void pause(Duration time, Watcher watcher) throws InterruptedException {
        for (long left = time.toMillis(); left > 0; left -= MILLIS) {
            check(watcher);
            Thread.sleep(Math.min(left, MILLIS));
        }
        check(watcher);
    }
}
