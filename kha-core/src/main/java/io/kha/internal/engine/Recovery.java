package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Reboot;
import io.kha.step.Fleet;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Continues after a connection was lost: locks the host again, and reads what became of the running operation. */
final class Recovery {
    /** After so many breaks at one operation, further ones count as one outage, which has a timeout. */
    private static final int RECONNECTS = 3;

    private static final Duration BOOT = Duration.ofMinutes(15); // servers take their time

    private final Cluster cluster;
    private final Graph graph;
    private final Connections connections;
    private final Facts facts;
    private final Survey survey;
    private final FirstFailure failure;
    private final Consumer<Event> listener;
    private final Consumer<Host> idle;
    private final Outages outages;
    private final Map<Position, Integer> breaks = new HashMap<>();
    private final Map<Position, Backoff> backoffs = new HashMap<>();

    /** Until when each rebooting host is waited for. */
    private final Map<Host, Instant> boots = new HashMap<>();

    /** How far a step has come: it has this many operations left. */
    private record Position(Graph.Node node, int left) {}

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
        this.outages = survey.outages();
        this.failure = failure;
        this.listener = listener;
        this.idle = idle;
    }

    /** Locks a host that is not locked, and reads it again: another run may have changed it since. */
    void lock(Host host, StepBatch batch) {
        if (connections.lockLost(host)) {
            unanswered(host, batch, broken(host));
        } else {
            lockOnce(host, batch);
        }
    }

    /** Handles an operation whose result is unknown. The host is read again and the step decides again; nothing is blindly repeated. */
    void unanswered(Host host, StepBatch batch, TransportException trouble) {
        if (Reboot.is(batch.ops.get(batch.current()))
                && !Leases.isHeld(trouble)
                && trouble.kind() != TransportException.Kind.HOST_KEY
                && facts.now()
                        .isBefore(boots.computeIfAbsent(host, _ -> facts.now().plus(BOOT)))) {
            // A host that goes down or comes up refuses logins too.
            outages.broke(host, step(batch), trouble);
            connections.afterPause(host, Duration.ofSeconds(5), () -> lockOnce(host, batch));
        } else if (Facts.mayPass(trouble.kind())) {
            reconnect(host, batch, trouble, last -> giveUp(host, batch, last));
        } else {
            giveUp(host, batch, trouble);
        }
    }

    private void lockOnce(Host host, StepBatch batch) {
        connections.tasks().submit(host, connections.epochRetaken(host), (_, refused) -> {
            if (refused == null) {
                lookAgain(host, batch);
            } else {
                unanswered(host, batch, refused);
            }
        });
    }

    /** Handles a failed operation. A wait on the API during which a connection broke starts over when that is back. */
    void failed(Host host, StepBatch batch, int index, OpResult result) {
        var op = batch.ops.get(index);
        Runnable fail = () -> {
            idle.accept(host);
            failure.operation(batch.owners.get(index), op, result, batch.cause);
        };
        batch.stoppedBy
                .or(connections::broken)
                .filter(_ -> op instanceof Op.AwaitCondition && failure.none())
                .ifPresentOrElse(lost -> reconnect(lost, batch, broken(lost), _ -> fail.run()), fail);
    }

    private static TransportException broken(Host host) {
        return new TransportException(TransportException.Kind.UNREACHABLE, host.name(), "the connection broke");
    }

    private void reconnect(
            Host lost, StepBatch batch, TransportException trouble, Consumer<TransportException> otherwise) {
        var node = batch.owners.get(batch.current());
        var position = new Position(node, batch.owners.lastIndexOf(node) - batch.current());
        outages.broke(lost, step(batch), trouble);
        Runnable retake = () -> retake(lost, batch, 1, otherwise);
        if (breaks.merge(position, 1, Integer::sum) <= RECONNECTS) {
            retake.run();
        } else {
            var backoff = backoffs.computeIfAbsent(position, _ -> outages.backoff());
            outages.pause(lost, backoff, trouble, retake, () -> otherwise.accept(trouble));
        }
    }

    /** The lock comes first: what was under way has ended, or does nothing more, before its effect is read. */
    private void retake(Host lost, StepBatch batch, int tries, Consumer<TransportException> otherwise) {
        var host = batch.owners.get(batch.current()).host();
        if (lost.equals(Fleet.API)) {
            lookAgain(host, batch); // which locks the masters first
            return;
        }
        outages.submit(lost, connections.epochRetaken(lost), (_, refused) -> {
            if (refused == null) {
                lookAgain(host, batch);
            } else if (refused.kind() == TransportException.Kind.BUSY && tries < Leases.BUSY_TRIES && failure.none()) {
                listener.accept(new Event.Warned(
                        lost.name(),
                        step(batch),
                        "waiting for the command that was running when the connection broke"));
                retake(lost, batch, tries + 1, otherwise);
            } else if (Leases.isHeld(refused)) {
                giveUp(lost, batch, refused);
            } else {
                otherwise.accept(refused);
            }
        });
    }

    private void giveUp(Host host, StepBatch batch, TransportException trouble) {
        idle.accept(host);
        if (Leases.isHeld(trouble)) {
            failure.of(Leases.takenOver(host, trouble, cluster));
        } else {
            gone(batch, trouble.code(), String.valueOf(trouble.getMessage()), Facts.remedy(host, trouble));
        }
    }

    private static String step(StepBatch batch) {
        return batch.owners.get(batch.current()).step().id();
    }

    /** Reads a host again and lets its steps decide again. */
    private void lookAgain(Host host, StepBatch batch) {
        survey.submit(host, survey.allReads(host, graph), () -> {
            batch.afterReadBack.run();
            idle.accept(host);
            var silence = facts.silence(host);
            if (silence != null) {
                gone(batch, facts.trouble(host).code(), silence, facts.remedy(host));
            }
        });
    }

    private void gone(StepBatch batch, ErrorCode code, String said, Remedies remedy) {
        failure.of(
                code,
                batch.owners.get(batch.current()),
                batch.ops.get(batch.current()).describe(),
                said,
                remedy.and(", then ", Remedy.RETRY, "; the plan shows what remains to be done"));
    }
}
