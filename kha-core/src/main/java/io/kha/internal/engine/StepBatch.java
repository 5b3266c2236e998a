package io.kha.internal.engine;

import io.kha.Event;
import io.kha.Host;
import io.kha.internal.handover.Handover;
import io.kha.internal.handover.Share;
import io.kha.step.UnknownRead;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Consecutive steps of one host that are executed as one batch. */
final class StepBatch {
    /** The steps that must pass their second check after the batch. */
    final Set<Graph.Node> nodes = new LinkedHashSet<>();

    final List<Op> ops = new ArrayList<>();

    /** The step of each operation. */
    final List<Graph.Node> owners = new ArrayList<>();

    final Set<Read<?>> reads = new LinkedHashSet<>();

    /** The operation that started last. After a lost connection, its result is unknown. */
    private volatile int current;

    /** What the logs say of the operation that has failed. */
    volatile Cause cause = Cause.NONE;

    /** The host whose broken connection has stopped a wait on the API. */
    volatile Optional<Host> stoppedBy = Optional.empty();

    /** Runs when the host has been read again, because the batch has no usable answer. */
    Runnable afterReadBack = () -> {};

    int current() {
        return current;
    }

    /** The programs that a step starts as units or containers, by their plain names. */
    List<String> started(Graph.Node node) {
        return started(Math.max(0, owners.indexOf(node)), owners.lastIndexOf(node) + 1);
    }

    /** The same for the step of the current operation, up to that operation. */
    List<String> startedBefore() {
        return started(owners.indexOf(owners.get(current)), current);
    }

    private List<String> started(int from, int to) {
        var names = new LinkedHashSet<String>();
        for (int i = from; i < to; i++) {
            if (ops.get(i) instanceof Op.Unit unit && unit.action().name().contains("START")) {
                names.add(unit.name());
            } else if (ops.get(i) instanceof Op.RunContainer container) {
                names.add(container.spec().name());
            }
        }
        return names.stream()
                .map(name -> name.replaceAll("^kha-|\\.service$", ""))
                .toList();
    }

    void add(Graph.Node node, Op op) {
        ops.add(op);
        owners.add(node);
    }

    /** Also reads what the next step needs, if that is on the same host. */
    void alsoRead(Host host, UnknownRead u) {
        if (u.host().equals(host)) {
            reads.addAll(u.reads());
        }
    }

    /** Leaves out the step of an operation and all later ones, so that only earlier steps are checked. */
    void endBefore(int index) {
        nodes.retainAll(owners.subList(0, owners.indexOf(owners.get(index))));
    }

    /** Whether the batch creates a kubeconfig for the API. */
    boolean createsKubeconfig() {
        return ops.stream().anyMatch(op -> op instanceof Op.Exec e && e.makes().containsKey(Survey.ADMIN));
    }

    /** Whether a program of the batch changes objects of the API, or the batch waits until they have changed. */
    boolean outdatesApi() {
        return ops.stream()
                .anyMatch(op -> op instanceof Op.AwaitCondition
                        || op instanceof Op.Exec e
                                && e.makes().keySet().stream().anyMatch(Read.Api.class::isInstance));
    }

    /** Tells the reporter what each step waited for: the first one for the step that ended last, the others for the one before. */
    void report(Awaited awaited, EventReporter listener) {
        Graph.Node previous = null;
        for (var node : new LinkedHashSet<>(owners)) {
            var before = previous == null ? awaited.before(node) : Optional.of(previous);
            before.ifPresent(earlier -> listener.waits(node, earlier));
            previous = node;
        }
    }

    Batch toBatch(long epoch) {
        return new Batch(ops, List.copyOf(reads), epoch);
    }

    /**
     * Reports progress to a listener, on the deciding thread.
     *
     * @param needless returns a reason to stop waiting, or an empty text
     */
    Watch watch(
            Host host,
            Connections connections,
            Supplier<Instant> now,
            Supplier<String> needless,
            EventReporter listener) {
        var posts = connections.tasks().posts();
        return new Watch() {
            private Instant began = now.get();
            private String seen = "";

            @Override
            public void begin(int index) {
                current = index;
                seen = "";
                began = now.get();
                tell(
                        began,
                        new Event.Began(host.name(), step(index), ops.get(index).describe()));
            }

            @Override
            public void end(int index, OpResult result) {
                var ended = now.get();
                var took = Duration.between(began, ended);
                tell(
                        ended,
                        new Event.Ended(host.name(), step(index), ops.get(index).describe(), result.exit(), took));
            }

            @Override
            public void sent(long bytes, long total) {
                tell(now.get(), new Event.Sent(host.name(), step(current), bytes, total));
            }

            @Override
            public String needless() {
                return needless.get();
            }

            @Override
            public void sees(String what) {
                if (!what.equals(seen)) {
                    seen = what;
                    var time = now.get();
                    var operation = ops.get(current).describe();
                    var took = Duration.between(began, time);
                    tell(time, new Event.Waiting(host.name(), step(current), operation, took, List.of(), what));
                }
            }

            private void tell(Instant time, Event event) {
                posts.accept(() -> listener.accept(time, event));
            }
        };
    }

    /** Returns the work of this batch with the host's share of the run's handover, if there is one. */
    Tasks.Work<Reply> sharing(
            Host host, Connections connections, Supplier<Instant> now, EventReporter listener, Tasks.Work<Reply> work) {
        var posts = connections.tasks().posts();
        BiConsumer<Instant, Event> tell = (time, event) -> posts.accept(() -> listener.accept(time, event));
        return connections
                .handover()
                .map(handover -> new Share(
                        handover,
                        host,
                        what -> tell.accept(now.get(), new Event.Warned(host.name(), step(current), what)),
                        () -> tell.accept(now.get(), new Event.Serving(host.name(), step(current), Handover.PORT))))
                .<Tasks.Work<Reply>>map(share -> () -> share.during(work::run))
                .orElse(work);
    }

    private String step(int index) {
        return owners.get(index).step().id();
    }
}
