package io.kha.internal.recipe.node;

import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.model.NodeRoles;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import java.util.List;
import java.util.Set;

/** Warns of a cluster in which no node takes ordinary pods. */
public final class NoWorkers {
    /** The steps that make, upgrade or remove nodes. */
    private static final Set<String> OF_NODES =
            Set.of("kubeadm/init", Names.JOIN_MASTER_STEP, Names.NODE_UNITS_STEP, "upgrade/kubelet", "leaving/nodes");

    private NoWorkers() {}

    /** For a plan that changes nodes. Uses what other steps have read, and reads nothing itself. */
    public static List<Problem> warnings(Fleet fleet, List<PlannedStep> steps) {
        var cluster = fleet.cluster();
        return steps.stream().map(PlannedStep::id).noneMatch(OF_NODES::contains)
                        || !cluster.workers().isEmpty()
                        || !isClosed(fleet)
                ? List.of()
                : List.of(Problem.warning(
                        cluster.name(),
                        "no node takes ordinary pods: the cluster has no workers, and masters have a taint",
                        "add a worker, or let the masters run pods after the apply: `kubectl taint nodes --all "
                                + Release.of(cluster).masterTaint() + "-`"));
    }

    private static boolean isClosed(Fleet fleet) {
        var leaving = fleet.cluster().leaving().stream().map(Host::name).toList();
        try {
            return Apiservers.existing(fleet).isEmpty()
                    || ApiLists.items(fleet, ApiLists.NODES).stream()
                            .allMatch(node -> leaving.contains(ApiLists.name(node)) || NodeRoles.isTaintedMaster(node));
        } catch (UnknownRead u) {
            return false; // the user may have removed the taints
        }
    }
}
