package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Fleet;
import io.kha.step.Step;
import java.util.Set;

/**
 * The hosts that do not answer at the start of a run.
 *
 * @param accepted the names of hosts that may be absent
 */
record AbsentHosts(Cluster cluster, Graph graph, Facts facts, Set<String> accepted) {
    static Diagnostic outForRepair(Host host, Cluster cluster) {
        return Remedies.of("when it is repaired, ", Remedy.END_REPAIR.of("it").on(host), Remedy.APPLY.as(" and apply"))
                .and(FailureRemedies.ifLost(host, cluster))
                .error(
                        ErrorCode.UNKNOWN,
                        cluster.wording(),
                        host.name(),
                        "the host is out for repair, so kha treats it as unreachable")
                .as(Diagnostic.Severity.WARNING, host.name());
    }

    private boolean isAccepted(Host host) {
        return accepted.contains(host.name()) || facts.leftOut(host) != null;
    }

    /** Skips the steps of accepted hosts, and those on the API if no master answers. Another silent host is a failure. */
    void skip(Schedule schedule, FirstFailure failure) {
        boolean api = cluster.masters().stream().anyMatch(m -> facts.silence(m) == null || !isAccepted(m));
        for (var node : graph.nodes()) {
            var host = node.host();
            var silence = facts.silence(host);
            if (node.isGate() && !answers(node.step(), api)) {
                continue; // who waits for it may have nothing to do
            } else if (host.equals(Fleet.API) ? !api : silence != null && isAccepted(host)) {
                schedule.skip(node);
            } else if (silence != null && !host.equals(Fleet.API)) {
                failure.silent(node, host, silence);
            }
        }
    }

    private boolean answers(Step step, boolean api) {
        return graph.at(step.id()).stream()
                .map(Graph.Node::host)
                .anyMatch(h -> h.equals(Fleet.API) ? api : facts.silence(h) == null);
    }
}
