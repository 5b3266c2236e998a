package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Event;
import io.kha.Host;
import io.kha.RunEvent;
import io.kha.internal.model.ReadName;
import io.kha.internal.util.Shown;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Tells in lines what is asked of hosts. It leaves out what they answer, which may be secret. Thread-safe. */
public final class CallLog {
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final List<Consumer<? super String>> readers;
    private Redactor redactor = new Redactor();

    /** Whether the running call tells of its operations by events, as an apply does and a backup does not. */
    private volatile boolean hasEvents;

    public CallLog(List<Consumer<? super String>> readers) {
        this.readers = List.copyOf(readers);
    }

    synchronized void use(Cluster cluster) {
        if (!readers.isEmpty()) {
            redactor = Redactor.of(cluster);
            hasEvents = false;
        }
    }

    public void event(RunEvent told) {
        if (!readers.isEmpty()) {
            if (told.event() instanceof Event.Began) {
                hasEvents = true;
            }
            line(told.event().toString());
        }
    }

    /** Tells of the start too, so that the last line shows what hangs. */
    <T> T timed(Host host, String what, Tasks.Work<T> work) throws InterruptedException {
        if (readers.isEmpty()) {
            return work.run();
        }
        var subject = host.name() + ": " + what;
        line(subject);
        long start = System.nanoTime();
        try {
            var result = work.run();
            line(subject + " done in " + (System.nanoTime() - start) / 1_000_000 + " ms");
            return result;
        } catch (RuntimeException e) {
            line(subject + " FAILED: " + e.getMessage());
            throw e;
        }
    }

    Reply executed(Host host, Batch batch, Watch watch, Tasks.Work<Reply> work) throws InterruptedException {
        if (readers.isEmpty()) {
            return work.run();
        }
        var reply = timed(
                host,
                "batch (operations: " + batch.ops().size() + ", reads: "
                        + batch.reads().size() + ")",
                work);
        var untold = !hasEvents || watch.equals(Watch.NONE);
        for (int i = 0; untold && i < reply.results().size(); i++) {
            line(host.name() + ": " + batch.ops().get(i).describe() + ": exit "
                    + reply.results().get(i).exit());
        }
        for (var read : batch.reads()) {
            if (read instanceof Read.Command || read instanceof Read.Api) {
                var end = switch (reply.answers().get(read)) {
                    case CommandAnswer ran -> "exit " + ran.exit();
                    case ApiAnswer got -> "status " + got.status();
                    case null, default -> "no answer";
                };
                line(host.name() + ": read " + ReadName.of(read) + " (" + end + ")");
            }
        }
        return reply;
    }

    private synchronized void line(String text) {
        var line = TIME.format(Instant.now()) + " "
                + Shown.visible(redactor.masked(text).strip().replace("\n", " | "));
        readers.forEach(reader -> reader.accept(line));
    }
}
