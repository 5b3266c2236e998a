package io.kha.internal.shell;

import io.kha.Wording;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A running script. One thread writes its input, one reads each of its outputs, and the caller takes sections as they arrive. So neither
 * side can block the other forever. Used by one thread; {@link #close()} by any.
 */
final class Exchange implements AutoCloseable {
    private static final int BODY_LIMIT = 4 << 20;
    private static final long TOTAL_LIMIT = 64 << 20;

    private final ShellHost host;
    private final Wording wording;
    private final Pipe pipe;
    private final ScriptInput input;
    private final SectionReader reader;
    private final LastBytes complaints = new LastBytes(4 << 10);
    private final BlockingQueue<Object> queue = new ArrayBlockingQueue<>(16);
    private final Queue<Section> taken = new ArrayDeque<>();
    private final List<Future<?>> threads;
    private volatile @Nullable IOException feeding;
    private volatile boolean ended;
    private long received;

    /** Sections that are handed over together, because each handover wakes the caller. */
    private record Sections(List<Section> list) {}

    /** The last element of the queue: the output has ended, with the reason if it broke. */
    private record End(@Nullable IOException cause) {}

    Exchange(ShellHost host, Wording wording, Pipe pipe, String mark, ScriptInput input, boolean endInput) {
        this.host = host;
        this.wording = wording;
        this.pipe = pipe;
        this.input = input;
        this.reader = new SectionReader(pipe.out(), mark, BODY_LIMIT);
        this.threads = List.of(
                background("in", () -> feed(endInput)),
                background("out", this::read),
                background("err", () -> drain(pipe.err())));
    }

    /**
     * Returns the next section.
     *
     * @return null if none arrived in time
     * @throws TransportException if the output has ended, is too large, or asks for another user
     */
    @Nullable
    Section next(long millis) throws TransportException, InterruptedException {
        Object next = taken.isEmpty() ? queue.poll(millis, TimeUnit.MILLISECONDS) : taken.remove();
        if (received == 0 && (next == null || next instanceof End)) {
            OtherUserException.check(host.name(), reader.noise(), wording);
        }
        switch (next) {
            case Sections several -> {
                taken.addAll(several.list());
                return next(0);
            }
            case Section s -> {
                received += s.size();
                if (received > TOTAL_LIMIT) {
                    throw new TransportException(
                            Kind.PROTOCOL, host.name(), "the answer has more than " + (TOTAL_LIMIT >> 20) + " MiB");
                }
                if (s.tag().equals("h")) {
                    input.said(s.rest());
                }
                return s;
            }
            case End end -> {
                queue.add(end);
                throw new EndedException(host.name(), end.cause());
            }
            case null, default -> {}
        }
        if (feeding instanceof ScriptInput.ChangedException e) {
            throw new TransportException(
                    Kind.REFUSED,
                    host.name(),
                    e.getMessage()
                            + "; kha aborted the upload, which leaves no partial file on the host, but may leave images partly loaded",
                    e);
        }
        return null;
    }

    /** Whether the script's output has ended, or the connection broke. */
    boolean ended() {
        return ended;
    }

    /** See {@link Pipe#lost()}. */
    boolean lost() {
        return pipe.lost();
    }

    /** The number of content bytes sent so far. */
    long sent() {
        return input.sent();
    }

    /** The number of content bytes. */
    long total() {
        return input.total();
    }

    /** Sends one more byte after everything else. */
    void send(char c) throws IOException {
        pipe.in().write(c);
        pipe.in().flush();
    }

    /** Tells the script that no more input comes. */
    void endInput() throws IOException {
        pipe.in().close();
    }

    /** Waits until the script's output ends, and ignores it. */
    void awaitEnd(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        try {
            while (System.nanoTime() - deadline < 0) {
                next(100);
            }
        } catch (TransportException _) {
            // the end
        }
    }

    /** The host's error output; if there is none, what it printed before the script's own output. */
    String complaint() {
        for (Future<?> thread : threads) {
            try {
                thread.get(1, TimeUnit.SECONDS); // at the end of output the rest of error output is about to arrive
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                break;
            } catch (ExecutionException | TimeoutException | CancellationException _) {
                // what it has said so far has to do
            }
        }
        String said = complaints.text();
        return said.isEmpty() ? reader.noise() : said;
    }

    @Override
    public void close() {
        pipe.close();
        threads.forEach(thread -> thread.cancel(true));
    }

    private Future<?> background(String what, Runnable work) {
        return host.background().start("kha-" + host.name() + "-" + what, work);
    }

    private void feed(boolean endInput) {
        try {
            input.writeTo(pipe.in());
            if (endInput) {
                pipe.in().close();
            }
        } catch (IOException e) {
            feeding = e; // a script that ended early has said why
        }
    }

    private void read() {
        var kept = new ArrayList<Section>();
        IOException cause = null;
        try {
            long bytes = 0;
            Section s;
            while ((s = reader.next()) != null) {
                kept.add(s);
                bytes += s.size();
                if (s.bare() || bytes > BODY_LIMIT) { // what has a body can wait for one that is told at once
                    queue.put(new Sections(List.copyOf(kept)));
                    kept.clear();
                    bytes = 0;
                }
            }
        } catch (IOException e) {
            cause = e;
        } catch (InterruptedException _) {
            return;
        } finally {
            ended = true;
        }
        try {
            if (!kept.isEmpty()) {
                queue.put(new Sections(List.copyOf(kept)));
            }
            queue.put(new End(cause));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void drain(InputStream err) {
        byte[] buffer = new byte[8 << 10];
        try {
            for (int n; (n = err.read(buffer)) >= 0; ) {
                complaints.add(buffer, 0, n);
            }
        } catch (IOException _) {
            // the end of output tells what matters
        }
    }

    /** The output has ended, so no more sections will come. */
    static final class EndedException extends TransportException {
        private static final long serialVersionUID = 1L;

        EndedException(String host, @Nullable IOException cause) {
            super(
                    Kind.UNREACHABLE,
                    host,
                    "the connection broke" + (cause == null ? "" : ": " + cause.getMessage()),
                    cause == null ? new EOFException("end of output") : cause);
        }

        /** Whether the connection broke; otherwise the command has ended. */
        boolean broken() {
            return !(getCause() instanceof EOFException);
        }
    }
}
