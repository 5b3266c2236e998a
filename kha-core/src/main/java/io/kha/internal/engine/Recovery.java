package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.internal.step.Reboot;
import io.kha.internal.step.Refusal;
import io.kha.transport.TransportException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Continues after a connection was lost: locks the host again, and reads what became of the running operation. */
final class Recovery {
    private static final int RECONNECTS = 3; // for one host in one run

    private static final Duration BOOT = Duration.ofMinutes(15); // servers take their time

    private final Cluster cluster;
    private final Graph graph;
    private final Connections connections;
    private final Facts facts;
    private final Survey survey;
    private final FirstFailure failure;
    private final Consumer<Event> listener;
    private final Consumer<Host> idle;
    private final Map<Host, Integer> losses = new HashMap<>();

    /** Until when each rebooting host is waited for. */
    private final Map<Host, Instant> boots = new HashMap<>();

    /**
     * @param idle is called when no operation is running on a host any more
     */
    Recovery(
            Cluster cluster,
            Graph graph,
            Connections connections,
            Facts facts,
            Survey survey,
            FirstFailure failure,
            Consumer<Event> listener,
            Consumer<Host> idle) {
        this.cluster = cluster;
        this.graph = graph;
        this.connections = connections;
        this.facts = facts;
        this.survey = survey;
        this.failure = failure;
        this.listener = listener;
        this.idle = idle;
    }

    /** Handles an operation whose result is unknown. The host is read again and the step decides again; nothing is blindly repeated. */
    void unanswered(Host host, StepBatch batch, TransportException trouble) {
        if (Leases.isHeld(trouble)) {
            idle.accept(host);
            var held = Leases.held(host, trouble, cluster);
            // This run had the lock. A retry would work against whoever has stopped it.
            failure.of(held.code().equals(ErrorCode.LOCKED) ? Refusal.of(ErrorCode.TAKEN_OVER, held.failure()) : held);
            return;
        }
        if (Reboot.is(batch.ops.get(batch.current()))
                && trouble.kind() != TransportException.Kind.HOST_KEY
                && facts.now()
                        .isBefore(boots.computeIfAbsent(host, h -> facts.now().plus(BOOT)))) {
            // A host that goes down or comes up refuses logins too.
            connections.afterPause(
                    host,
                    Duration.ofSeconds(5),
                    () -> retake(host, batch, trouble, List.of(host).iterator()));
            return;
        }
        if (!Facts.mayPass(trouble.kind()) || losses.merge(host, 1, Integer::sum) > RECONNECTS) {
            idle.accept(host);
            gone(batch, trouble.code(), String.valueOf(trouble.getMessage()));
            return;
        }
        // The lock comes first: what was under way has ended, or does nothing more, before its effect is read.
        retake(host, batch, trouble, Leases.toRetake(host, cluster, connections));
    }

    /**
     * Locks hosts again. For the API, a master that stays unreachable is no obstacle: each write checks whether most masters are locked.
     */
    private void retake(Host host, StepBatch batch, TransportException trouble, Iterator<Host> locks) {
        if (!locks.hasNext()) {
            readBack(host, batch, trouble);
            return;
        }
        var next = locks.next();
        connections.tasks().submit(next, connections.epochRetaken(next), (lease, refused) -> {
            if (refused == null || !next.equals(host) && !Leases.isHeld(refused)) {
                retake(host, batch, trouble, locks);
            } else {
                unanswered(host, batch, refused);
            }
        });
    }

    private void readBack(Host host, StepBatch batch, TransportException trouble) {
        var step = batch.owners.get(batch.current()).step().id();
        listener.accept(new Event.Reconnected(host.name(), step, failure.clean(trouble.getMessage())));
        lookAgain(host, batch);
    }

    /** Reads a host again and lets its steps decide again. */
    void lookAgain(Host host, StepBatch batch) {
        survey.submit(host, survey.allReads(host, graph), () -> {
            idle.accept(host);
            var silence = facts.silence(host);
            if (silence != null) {
                gone(batch, facts.trouble(host).code(), silence);
            }
        });
    }

    private void gone(StepBatch batch, ErrorCode code, String said) {
        failure.of(
                code,
                batch.owners.get(batch.current()),
                batch.ops.get(batch.current()).describe(),
                said,
                "fix the cause, then plan again; the plan shows what remains to be done");
    }
}
