package io.kha.k8s.internal.client;

import io.kha.internal.util.BulkStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Received bytes between the thread that reads a tunnel and the threads that use them. Reads have a timeout, which a tunnel's own stream lacks. */
final class ReceiveBuffer extends BulkStream {
    private static final int ROOM = 1 << 18;

    private final Deque<ByteBuffer> parts = new ArrayDeque<>();
    private int held;
    private int timeout;
    private boolean ended;
    private @Nullable String broken;

    /** Sets the timeout of reads in milliseconds; 0 means none. */
    synchronized void timeout(int millis) {
        timeout = millis;
    }

    synchronized int timeout() {
        return timeout;
    }

    /** Adds received bytes. Blocks while the buffer is full. */
    synchronized void put(byte[] bytes, int length) throws InterruptedException {
        while (held >= ROOM && !ended) {
            wait();
        }
        parts.add(ByteBuffer.wrap(Arrays.copyOf(bytes, length)));
        held += length;
        notifyAll();
    }

    /** Ends the stream. With a reason, reads fail after the last byte. */
    synchronized void end(@Nullable String why) {
        if (!ended) {
            ended = true;
            broken = why;
            notifyAll();
        }
    }

    @Override
    public synchronized int read(byte[] to, int offset, int length) throws IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeout);
        while (length > 0 && parts.isEmpty()) {
            if (broken != null) {
                throw new SocketException(broken);
            }
            if (ended) {
                return -1;
            }
            await(timeout == 0 ? Long.MAX_VALUE : end - System.nanoTime());
        }
        if (length == 0) {
            return 0;
        }
        var first = parts.element();
        int n = Math.min(length, first.remaining());
        first.get(to, offset, n);
        if (!first.hasRemaining()) {
            parts.remove();
        }
        held -= n;
        notifyAll();
        return n;
    }

    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    private void await(long nanos) throws IOException {
        if (nanos <= 0) {
            throw new SocketTimeoutException("Read timed out");
        }
        try {
            wait(TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }

    @Override
    public synchronized int available() {
        return held;
    }
}
