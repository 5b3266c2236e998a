package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.model.ReadName;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads during an apply what a step needs before it can decide.
 *
 * @param busy is called for a host whose step waits for the answers
 * @param idle is called for that host when they have come
 */
record LateReads(
        Graph graph, Survey survey, Facts facts, FirstFailure failure, Consumer<Host> busy, Consumer<Host> idle) {
    /** Reads what has not been read yet. A read that is impossible ends the run. */
    void unknown(Graph.Node node, UnknownRead u) {
        var fresh = u.why() == UnknownRead.Why.UNASKED
                || (u.host().equals(Fleet.API) && !facts.asked(Fleet.API).contains(u.read()));
        if (!fresh) {
            unreadable(node, u);
            return;
        }
        busy.accept(node.host());
        var reads = new LinkedHashSet<>(
                u.host().equals(Fleet.API) ? survey.allReads(Fleet.API, graph) : List.<Read<?>>of());
        reads.addAll(u.reads());
        survey.submit(u.host(), reads, () -> readDone(node, u.host()));
    }

    void unreadable(Graph.Node node, UnknownRead u) {
        failure.unreadable(
                node, "cannot read " + ReadName.of(u.read()) + " of " + u.host(), u, facts.silence(u.host()));
    }

    /** Reads the state again before a gate decides, because an earlier host has changed. */
    void readAnew(Graph.Node node) {
        var host = node.host();
        var api = host.equals(Fleet.API);
        var reads = api ? survey.reads(node) : survey.allReads(host, graph);
        if (api) {
            facts.forget(host); // what others need of it is asked for when their turn comes
        }
        busy.accept(host);
        survey.submit(host, reads, () -> readDone(node, host));
    }

    private void readDone(Graph.Node node, Host asked) {
        idle.accept(node.host());
        var silence = facts.silence(asked);
        if (silence != null) {
            failure.silent(node, asked, silence, facts);
        }
    }
}
