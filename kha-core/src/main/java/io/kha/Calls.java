package io.kha;

import io.kha.internal.engine.CancelledException;
import io.kha.internal.engine.Heartbeat;
import io.kha.internal.engine.LogContext;
import io.kha.internal.engine.Owners;
import io.kha.internal.engine.SystemSource;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.operations.HostOwners;
import io.kha.internal.step.Source;
import io.kha.internal.util.FailLate;
import io.kha.internal.util.Libraries;
import io.kha.internal.util.Shown;
import io.kha.step.ClusterApi;
import io.kha.transport.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The one way of every call of a {@link Kha}: it gets an id and events, waits for its turn, and has the owners of its hosts checked. */
final class Calls {
    private static final Set<ErrorCode> STOPPED =
            Set.of(ErrorCode.CANCELLED, ErrorCode.INTERRUPTED, ErrorCode.DEADLINE_EXCEEDED);

    interface Work<T> {
        T run(Resources resources) throws InterruptedException;
    }

    enum Kind {
        /** Only reads, so it runs beside another call. */
        READING,
        /** The same without a definition, so any cluster is the right one. */
        FINDING,
        /** Reads and hands out no keys, and is needed most when the masters are in doubt. */
        REPORTING,
        WORKING,
        /** A report that runs commands on the hosts. */
        DIAGNOSING,
        /** Makes or applies a plan, whose steps decide about hosts of other clusters. */
        PLANNING;

        Owners owners() {
            // Without a definition there is no name that a host could differ from.
            return this == FINDING ? new Owners() {} : new HostOwners(this == REPORTING || this == DIAGNOSING);
        }

        boolean onlyReads() {
            return this == READING || this == FINDING || this == REPORTING;
        }

        /** The others, such as a drill, have to undo what they have started. */
        boolean stopsAtOnce() {
            return onlyReads() || this == PLANNING;
        }
    }

    private final Transport transport;
    private final Source source;
    private final String id;
    private final SharedListener<RunEvent> listener;
    private final Resources main;
    private final Resources spare;
    private final AtomicLong count = new AtomicLong();
    private final Map<Thread, Cancellation> running = new ConcurrentHashMap<>();
    private volatile boolean closed;

    Calls(Transport transport, KhaOptions options, @Nullable ClusterApi api) {
        this.transport = transport;
        this.source = options.source != null ? options.source : new SystemSource(transport);
        this.id = Long.toHexString(source.random().nextLong());
        this.listener = new SharedListener<>(options.listener);
        var logs = options.logs.stream()
                .<Consumer<? super String>>map(log -> new SharedListener<String>(log)::offer)
                .toList();
        var reader =
                options.fileCache == null ? new InventoryReader(options.downloadCache) : options.fileCache.reader();
        this.main = new Resources(transport, options, api, new Resources.Shared(source, id, listener, logs, reader));
        this.spare =
                new Resources(transport, options, api, new Resources.Shared(source, id, listener::offer, logs, reader));
    }

    <T> T read(String call, Cluster cluster, Work<T> work) {
        return run(call, name(cluster), Kind.READING, work);
    }

    <T> T report(String call, Cluster cluster, Work<T> work) {
        return run(call, name(cluster), Kind.REPORTING, work);
    }

    <T> T diagnose(Cluster cluster, Work<T> work) {
        return run("diagnose", name(cluster), Kind.DIAGNOSING, work);
    }

    <T> T work(String call, Cluster cluster, Work<T> work) {
        return run(call, name(cluster), Kind.WORKING, work);
    }

    static String name(Cluster cluster) {
        return Objects.requireNonNull(cluster, "cluster").name();
    }

    <T> T run(String call, String cluster, Kind kind, Work<T> work) {
        var own = Cancellation.create();
        return run(call, cluster, kind, own, notBegun(own), work);
    }

    static <T> Supplier<T> notBegun(Cancellation own) {
        return () -> {
            throw own.code().exception("the call to kha was cancelled while waiting; nothing was changed");
        };
    }

    /**
     * Runs a call.
     *
     * @param own a token of this call alone, which {@link #close()} cancels
     * @param notBegun gives the result if the call is cancelled while it waits
     */
    <T> T run(String call, String cluster, Kind kind, Cancellation own, Supplier<T> notBegun, Work<T> work) {
        admit(Thread.currentThread(), own);
        return admitted(call, cluster, kind, own, notBegun, work);
    }

    /** Runs a call on a new thread, which keeps the JVM alive. From now on {@link #close()} cancels it. */
    <T> CompletableFuture<T> start(
            String call, String cluster, Kind kind, Cancellation own, Supplier<T> notBegun, Work<T> work) {
        return CompletableFuture.supplyAsync(() -> admitted(call, cluster, kind, own, notBegun, work), task -> {
            var thread = Thread.ofPlatform().daemon(false).name("kha-" + call).unstarted(LogContext.around(task));
            admit(thread, own);
            thread.start();
        });
    }

    private void admit(Thread thread, Cancellation own) {
        requireIdle();
        running.put(thread, own);
        if (closed) {
            running.remove(thread);
            throw ErrorCode.INVALID_CALL.exception("this Kha is closed", "create a new one");
        }
    }

    private <T> T admitted(
            String call, String cluster, Kind kind, Cancellation own, Supplier<T> notBegun, Work<T> work) {
        try {
            var run = id + "-" + count.incrementAndGet();
            Consumer<Event> tell = new ListenerGuard()
                    .around(it -> listener.offer(RunEvent.of(cluster, run, source.now(), Duration.ZERO, it)));
            // Not to the apply's own listener, which the running apply may be calling too.
            Runnable queued = kind == Kind.PLANNING ? Heartbeat.queued(tell) : () -> {};
            return traced(call, tell, () -> inTurn(cluster, run, kind, own, queued, notBegun, work));
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    private <T> T traced(String call, Consumer<Event> tell, Supplier<T> work) {
        var start = source.now();
        tell.accept(new Event.CallStarted(call));
        T result;
        try {
            result = work.get();
        } catch (RuntimeException | Error e) {
            tell.accept(ended(call, start, e));
            throw e;
        }
        tell.accept(ended(call, start, result));
        return result;
    }

    private Event ended(String call, Instant start, Object result) {
        var code = code(result);
        boolean stopped = result instanceof Outcome.Postponed || (code != null && STOPPED.contains(code));
        var word = code == null ? "done" : stopped ? "cancelled" : "failed";
        return new Event.CallEnded(call, Duration.between(start, source.now()), word, Optional.ofNullable(code));
    }

    private static @Nullable ErrorCode code(Object result) {
        return switch (result) {
            case Outcome.Applied _ -> null;
            case Outcome outcome -> ErrorCode.likelyCause(outcome.diagnostics());
            case Plan plan when !plan.errors().isEmpty() -> ErrorCode.likelyCause(plan.diagnostics());
            case IllegalArgumentException _ -> ErrorCode.INVALID_CALL;
            case KhaException e -> e.code();
            case Throwable _ -> ErrorCode.UNKNOWN;
            case null, default -> null;
        };
    }

    private <T> T inTurn(
            String cluster,
            String run,
            Kind kind,
            Cancellation own,
            Runnable queued,
            Supplier<T> notBegun,
            Work<T> work) {
        try {
            var resources = turn(kind, own, queued);
            if (resources == null) {
                return notBegun.get();
            }
            try {
                resources.beginCall(cluster, run, kind);
                resources.engine().connections().cancelWhen(() -> kind.stopsAtOnce() && own.isCancelled());
                return closed ? notBegun.get() : work.run(resources);
            } catch (CancelledException _) {
                return notBegun.get();
            } finally {
                resources.engine().endCall();
                resources.turn.release();
            }
        } catch (LinkageError e) {
            throw Libraries.mismatch(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedRunException(e);
        }
    }

    /** Null if the call is cancelled meanwhile. A reading call prefers the main resources too, whose connections are usually open. */
    private @Nullable Resources turn(Kind kind, Cancellation own, Runnable queued) throws InterruptedException {
        var awaited = kind.onlyReads() ? spare : main;
        while (!main.turn.tryAcquire(0, TimeUnit.SECONDS)) {
            if (own.isCancelled()) {
                return null;
            }
            queued.run();
            if (awaited.turn.tryAcquire(100, TimeUnit.MILLISECONDS)) {
                return awaited;
            }
        }
        return main;
    }

    void requireIdle() {
        if (running.containsKey(Thread.currentThread())) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    "an event listener in your Java code called kha during a run; call kha after the run has finished");
        }
    }

    void close() {
        requireIdle();
        synchronized (this) { // a second caller returns only when all is closed
            if (!closed) {
                closed = true;
                running.values().forEach(Cancellation::cancel);
                main.turn.acquireUninterruptibly();
                spare.turn.acquireUninterruptibly();
                FailLate.of(
                        List.<Runnable>of(
                                main.engine()::close,
                                spare.engine()::close,
                                transport::close,
                                main::close,
                                spare::close),
                        Runnable::run);
            }
        }
    }

    /** Has only the transport's class, because its text may have secrets. */
    @Override
    public String toString() {
        var state = closed ? "closed" : running.isEmpty() ? "idle" : Shown.counted(running.size(), "call");
        return "Kha over " + transport.getClass().getName() + " (" + state + ")";
    }
}
