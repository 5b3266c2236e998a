package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Waits for rollouts that excuse the pods which need a node that is out for repair. {@code OwnConditions.lacking} evaluates them. */
public final class RepairWaits {
    /** Ends a finding about a workload that lacks only such pods. */
    public static final String EXCUSE = "; the missing pods need a node that is out for repair";

    /** The remedy for a DaemonSet whose maxUnavailable is used up by the pod of a node that is down. */
    public static final String STALLED =
            "bring the node back, or delete the old pods on the other nodes one at a time with `kubectl delete pod`";

    private RepairWaits() {}

    public static Op.AwaitCondition excusing(Op.AwaitCondition wait, Cluster cluster) {
        var nodes = cluster.outForRepair().stream()
                .filter(host ->
                        cluster.masters().contains(host) || cluster.workers().contains(host))
                .map(Host::name)
                .toList();
        return new Op.AwaitCondition(
                wait.what(),
                wait.path(),
                wait.names(),
                wait.atLeast(),
                wait.condition(),
                wait.deadline(),
                wait.interval(),
                nodes);
    }

    public static boolean othersAnswer(Fleet fleet) {
        var out = fleet.cluster().outForRepair();
        return fleet.cluster().hosts().stream().allMatch(host -> out.contains(host) || fleet.answers(host));
    }

    /** What {@link #answers} needs. Steps that change or await workloads name these, so that they are read again afterwards. */
    public static List<Read.Api> reads(Cluster cluster) {
        return Stream.of("/api/v1/pods", "/api/v1/nodes", "/api/v1/persistentvolumes")
                .filter(_ -> !cluster.outForRepair().isEmpty())
                .map(Read.Api::new)
                .toList();
    }

    /** Answers such a wait's requests for a step or a check. All namespaces share one list of pods. */
    public static UnaryOperator<String> answers(Fleet fleet) {
        return path -> fleet.advisory()
                .seen(Fleet.API)
                .get(new Read.Api(path.replaceFirst("/namespaces/[^/]+", "")))
                .body();
    }
}
