package io.kha.internal.recipe.node;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import java.util.List;

/** Warns of a cluster in which no node takes ordinary pods. */
public final class NoWorkers {
    private NoWorkers() {}

    /** For a plan that changes nodes. Uses what other steps have read, and reads nothing itself. */
    public static List<Diagnostic> warnings(Fleet fleet, List<PlannedStep> steps) {
        var cluster = fleet.cluster();
        var bare = Where.takingPods(cluster).isEmpty();
        var untaint = "kubectl taint nodes --all " + NodeRoles.masterTaint(cluster.kubernetes()) + "-";
        var open = cluster.kubernetes().atLeast(1, 15)
                ? Remedies.set("mastersRunPods", true).as(": set mastersRunPods in the definition")
                : Remedies.of(Remedy.APPLY, Remedies.command(List.of(), untaint))
                        .as(" after the apply: `" + untaint + "`");
        return !Trait.CHANGES_NODES.isAmong(steps)
                        || Where.takingPods(cluster).stream()
                                .map(cluster::node)
                                .anyMatch(node -> node.taints().stream().noneMatch(Taints::isStrict))
                        || !isClosed(fleet)
                ? List.of()
                : List.of(Reported.warning(
                        fleet,
                        cluster.name(),
                        bare
                                ? "no node accepts ordinary pods: the cluster has no workers, and masters have a taint"
                                : "no node accepts ordinary pods: each has the taint of a master or of its pool",
                        bare
                                ? Remedies.of("add a worker, or let the masters run pods", open)
                                : Remedies.of("leave some nodes without a taint, or give the pods tolerations")));
    }

    private static boolean isClosed(Fleet fleet) {
        var cluster = fleet.cluster();
        // The nodes that leave, and those that have a pool's taint after the apply.
        var closing = Lists.concat(cluster.leaving(), Where.takingPods(cluster)).stream()
                .map(Host::name)
                .toList();
        try {
            return Apiservers.existing(fleet).isEmpty()
                    || ApiLists.items(fleet, ApiLists.NODES).stream()
                            .allMatch(node -> closing.contains(ApiLists.name(node))
                                    || NodeRoles.isTaintedMaster(node)
                                    || Marks.runsPods(node));
        } catch (UnknownRead _) {
            return false; // the user may have removed the taints
        }
    }
}
