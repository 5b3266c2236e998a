package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.util.DaemonThreads;
import io.kha.step.Fleet;
import io.kha.transport.TransportException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking work on an executor: at most as many pieces at once as the parallelism allows, and never two for one host. The results come
 * back to the one thread that decides.
 *
 * <p>That thread waits for hosts only in {@link #await()}, so this is where a cancellation or an interrupt ends all waits: running work gets a second,
 * and is then interrupted. For a host that is a lost connection, after which its running command goes on.
 */
final class Tasks {
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int POLL_MILLIS = 50;

    /** The result of a piece of work, handled on the deciding thread. */
    interface Completion extends Runnable {}

    /** A piece of work that blocks. */
    interface Work<T> {
        T run() throws TransportException, InterruptedException;
    }

    /** Work that tells what it waits for, as in "the lock". */
    record Named<T>(String awaited, Work<T> work) implements Work<T> {
        @Override
        public T run() throws TransportException, InterruptedException {
            return work.run();
        }
    }

    /** Receives the result or the failure of a piece of work, on the deciding thread. */
    interface Done<T> {
        void accept(@Nullable T result, @Nullable TransportException trouble);
    }

    private record Waiting(Task task, Runnable work) {}

    private final Executor executor;
    private final int parallelism;
    private final BlockingQueue<Completion> completions = new LinkedBlockingQueue<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Map<Host, Task> inUse = new HashMap<>();
    private Consumer<Collection<Task>> ticker = _ -> {};
    private long ticked = System.nanoTime();
    private BooleanSupplier cancelled = () -> false;
    private @Nullable Long graceEnd;
    private boolean aborted;
    private boolean abandoned;
    private int run;

    Tasks(Executor executor, int parallelism) {
        this.executor = executor;
        this.parallelism = parallelism;
    }

    /** Hands work on a host to the executor, at once or when others have ended; never two at once on one host. */
    <T> void submit(Host host, Work<T> work, Done<T> done) {
        submit(new Task(host, false, work instanceof Named<T> it ? it.awaited() : ""), work, done);
    }

    <T> void submit(Task task, Work<T> work, Done<T> done) {
        var host = task.host;
        var mine = run;
        aborted = false;
        waiting.add(new Waiting(task, () -> {
            T result = null;
            TransportException trouble = null;
            try {
                result = task.run(work);
            } catch (TransportException e) {
                trouble = e;
            } catch (InterruptedException e) {
                trouble = new TransportException(TransportException.Kind.TIMEOUT, host.name(), "interrupted", e);
            } catch (RuntimeException e) {
                trouble = new TransportException(
                        TransportException.Kind.PROTOCOL, host.name(), "unexpected error: " + e, e);
            } catch (Error e) { // it is the caller's to know, and nobody waits for ever
                completions.add(() -> {
                    inUse.remove(host);
                    throw e;
                });
                return;
            }
            var r = result;
            var t = trouble;
            completions.add(() -> {
                inUse.remove(host);
                next();
                if (mine == run) {
                    done.accept(r, t);
                }
            });
        }));
        next();
    }

    /** The same for operations. If the run is cancelled while they are queued, they never begin and get no result. */
    <T> void submitOperations(Host host, Work<T> work, Done<T> done) {
        var task = new Task(host, false, "");
        task.operations = true;
        submit(task, work, done);
    }

    private void next() {
        if (isCancelled()) {
            waiting.removeIf(it -> it.task().operations);
        }
        for (var tasks = waiting.iterator(); inUse.size() < parallelism && tasks.hasNext(); ) {
            var next = tasks.next();
            if (inUse.putIfAbsent(next.task().host, next.task()) == null) {
                tasks.remove();
                begin(next);
            }
        }
    }

    private void begin(Waiting next) {
        var begun = false;
        try {
            executor.execute(LogContext.around(next.work()));
            begun = true;
        } finally {
            if (!begun) { // the executor refuses: its exception goes to the caller
                inUse.remove(next.task().host);
            }
        }
    }

    /** Whether anything is under way. */
    boolean busy() {
        return abandoned || !inUse.isEmpty() || !waiting.isEmpty();
    }

    /** Whether anything is under way on a host. */
    boolean busy(Host host) {
        return inUse.containsKey(host);
    }

    /**
     * Waits for the next completion and runs it.
     *
     * @throws CancelledException a second after a cancellation
     * @throws RejectedExecutionException when none can come any more: the executor was shut down and has dropped what it was given
     */
    void await() throws InterruptedException {
        Completion next;
        try {
            next = nextCompletion();
        } catch (InterruptedException e) {
            abort();
            throw e;
        }
        next.run();
    }

    private Completion nextCompletion() throws InterruptedException {
        while (true) {
            tick(completions.isEmpty() ? inUse.values() : List.of());
            var over = executor instanceof ExecutorService service && service.isTerminated();
            var next = completions.poll(over ? 0 : POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (next != null) {
                return next;
            }
            if (over) {
                throw new RejectedExecutionException("the executor was shut down and has dropped work of this run");
            }
        }
    }

    /** Every wait of the deciding thread calls this again and again. */
    void tick(Collection<Task> running) throws CancelledException {
        if (isCancelled() && System.nanoTime() - graceEnd() >= 0) {
            throw new CancelledException();
        }
        if (!running.isEmpty() && System.nanoTime() - ticked >= TimeUnit.SECONDS.toNanos(1)) {
            ticked = System.nanoTime();
            ticker.accept(running);
        }
    }

    /** The first call begins the grace period. Pauses end then, so that the cleanup after them can use it. */
    private long graceEnd() {
        if (graceEnd == null) {
            Stream.concat(inUse.values().stream(), waiting.stream().map(Waiting::task))
                    .filter(task -> task.pause)
                    .forEach(Task::interrupt);
            graceEnd = System.nanoTime() + GRACE_NANOS;
        }
        return graceEnd;
    }

    private void abort() {
        begin();
        // After an interrupt, no further request may go to the API.
        interruptAt(busy(Fleet.API) ? System.nanoTime() : graceEnd());
        graceEnd = null;
        aborted = true;
    }

    /** Closes connections, and does not wait long for a silent host. The API goes first, while the masters are still locked. */
    void hangUp(Runnable api, Stream<Runnable> hosts) {
        long start = System.nanoTime();
        long end = start + TimeUnit.MILLISECONDS.toNanos(600);
        DaemonThreads.runUntil(List.of(api), start + TimeUnit.MILLISECONDS.toNanos(150));
        DaemonThreads.runUntil(hosts.toList(), end);
        interruptAt(end);
    }

    /** Interrupts the work that has not ended by a {@link System#nanoTime()}. Handles no results. */
    private void interruptAt(long deadline) {
        inUse.values().forEach(task -> DaemonThreads.await(task.ended(), deadline));
        inUse.values().forEach(Task::interrupt);
    }

    /** Whether the latest work was ended by a cancellation or an interrupt. */
    boolean isAborted() {
        return aborted;
    }

    void cancelWhen(BooleanSupplier condition) {
        cancelled = condition;
        graceEnd = null;
    }

    boolean isCancelled() {
        return cancelled.getAsBoolean();
    }

    /** Continues some work. In a cancelled run it stays unfinished instead, so that waiting ends in a {@link CancelledException}. */
    void unlessCancelled(Runnable rest) {
        if (isCancelled()) {
            abandoned = true;
        } else {
            rest.run();
        }
    }

    /**
     * Returns a way to run something on the deciding thread, from any thread. It runs as soon as that thread waits, and only during the
     * current run.
     */
    Consumer<Completion> posts() {
        var mine = run;
        return completion -> completions.add(() -> {
            if (mine == run) {
                completion.run();
            }
        });
    }

    /** Waits until nothing is under way. */
    void drain() throws InterruptedException {
        while (busy()) {
            await();
        }
    }

    /** The ticker gets the running work once a second, while the deciding thread waits. */
    void whileWaiting(Consumer<Collection<Task>> ticker) {
        this.ticker = ticker;
    }

    /** Starts a new run. Waiting work of an earlier run is dropped, and results of its running work are ignored. */
    void begin() {
        abandoned = false;
        waiting.clear();
        run++;
    }
}
