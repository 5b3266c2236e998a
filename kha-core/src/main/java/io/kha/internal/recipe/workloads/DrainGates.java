package io.kha.internal.recipe.workloads;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Gate;
import io.kha.Host;
import io.kha.internal.model.GateJob;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Puts the definition's gates around a drain. Those after it have a marker of their own, so that a failed one costs no second drain. */
public record DrainGates(Unfinished marker) {
    public List<Read<?>> reads(Cluster cluster) {
        return after(cluster).isEmpty() ? List.of() : List.of(marker.read());
    }

    public static List<Op> before(Cluster cluster) {
        return GateCall.waits(cluster, false, Optional.empty());
    }

    /** A node that is back from repair stays cordoned through its drains, and a gate may need its pods. So they come at the repair's end. */
    public static boolean arePostponed(Host node, Fleet fleet) {
        var maintenance = fleet.cluster().maintenance();
        return !(maintenance.beforeDrain().isEmpty()
                        && maintenance.afterReturn().isEmpty())
                && fleet.cachedForRun(
                                DrainGates.class,
                                () -> Known.asked(() -> Repairs.ending(fleet.advisory()))
                                        .orElse(List.of()))
                        .contains(node);
    }

    /** Removes the marker that a drain before the repair has left. */
    public List<Op> forget(Seen seen, Cluster cluster) {
        return open(seen, cluster).isEmpty() ? List.of() : ended(List.of());
    }

    private static List<Op> after(Cluster cluster) {
        return GateCall.waits(cluster, true, Optional.empty());
    }

    /** The gates that have not passed since the node's last drain. */
    public List<Op> open(Seen seen, Cluster cluster) {
        return !cluster.maintenance().afterReturn().isEmpty()
                        && seen.get(marker.read()).exists()
                ? after(cluster)
                : List.of();
    }

    /** For a node whose work is done. */
    public Decision rest(Seen seen, Cluster cluster) {
        var open = open(seen, cluster);
        return open.isEmpty()
                ? Decision.satisfied()
                : decision("the gates have not passed since the node's return", ended(open));
    }

    /** A node that was begun has passed the gates before its drain, and might fail them now that it is half drained. */
    public Decision around(String reason, List<Op> ops, boolean begun, Cluster cluster) {
        var after = after(cluster);
        var rest = after.isEmpty()
                ? ops
                : Lists.concat(ops.subList(0, 1), List.of(marker.begin()), ops.subList(1, ops.size()), ended(after));
        return decision(reason, begun ? rest : Lists.concat(before(cluster), rest));
    }

    private List<Op> ended(List<Op> gates) {
        return Lists.with(gates, new Op.Remove(marker.read().path()));
    }

    /** Refuses a plan with a Job whose namespace is missing, which would show only when a node has been drained. */
    public static List<Diagnostic> missingNamespaces(Draft plan) {
        return plan.steps().stream()
                .flatMap(step -> Lists.only(Op.AwaitGate.class, plan.ops().apply(step)).stream())
                .map(Op.AwaitGate::gate)
                .filter(gate -> gate.kind() == Gate.Kind.JOB && plan.fleet().answers(Fleet.API))
                .distinct()
                .map(gate -> GateJob.of(gate.text()))
                .filter(job -> Known.asked(() -> plan.fleet()
                                        .seen(Fleet.API)
                                        .get(new Read.Api("/api/v1/namespaces/" + job.namespace()))
                                        .status()
                                == 404)
                        .orElse(false))
                .map(job -> Diagnostic.error(
                        "maintenance",
                        "the cluster lacks the namespace of the gate's Job " + job.title(),
                        "correct the Job, or create the namespace first: add-ons are installed after the drains"))
                .toList();
    }

    /** The operations, unless one is a gate that cannot run. */
    public static Decision decision(String reason, List<Op> ops) {
        return Lists.only(Op.AwaitGate.class, ops).stream()
                .filter(call -> call.gate().kind() == Gate.Kind.CODE
                        && call.gate().code().isEmpty())
                .findFirst()
                .map(call -> Decision.refused(
                        GateCall.setting(call),
                        call.gate() + " is a gate in Java, and a definition file cannot contain its code",
                        "apply with the Java application that defines the gate, or remove the gate"))
                .orElseGet(() -> Decision.of(reason, ops));
    }
}
