package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.model.Release;
import io.kha.internal.render.UnitProgram;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Warns of planned steps that the cluster's users will feel. */
public final class Outages {
    private static final Set<String> DRAINS = Set.of("upgrade/runtime", "upgrade/kubelet", "upgrade/host");
    private static final Set<String> RESTARTS =
            Set.of("upgrade/control-plane", "kubeadm/renewed", "upgrade/runtime", "upgrade/host");

    private Outages() {}

    public static List<Problem> warnings(Cluster cluster, List<PlannedStep> steps) {
        var ids = steps.stream().map(PlannedStep::id).collect(Collectors.toSet());
        var all = new ArrayList<Problem>();
        BiConsumer<String, String> warn = (what, remedy) -> all.add(Problem.warning(cluster.name(), what, remedy));
        if (ids.contains(ResetRecipe.CLUSTER)) {
            warn.accept(
                    "this plan destroys the cluster and all its data",
                    "check that the definition names all hosts; others are not reset");
        }
        if ((ids.contains("leaving/drained") || ids.contains("reset/drained"))
                && !Release.of(cluster).isMaintained()) {
            warn.accept(
                    "pods end without an eviction, because kha drains nodes from Kubernetes 1.15 on",
                    "run `kubectl drain` before the apply");
        }
        if (ids.contains("leaving/drained") && cluster.workers().isEmpty()
                || !Collections.disjoint(ids, DRAINS) && cluster.workers().size() < 2) {
            warn.accept(
                    "evicted pods have no other worker to go to",
                    "add a worker first, or accept that these pods do not run meanwhile");
        }
        var unit = new Op.Unit(UnitProgram.APISERVER.unit(), Op.Unit.Action.RESTART).describe();
        var restarts = steps.stream()
                .anyMatch(step -> step.id().equals(BinariesRecipe.CONTROL_PLANE_SET)
                        && step.diff().contains(unit));
        if ((restarts || !Collections.disjoint(ids, RESTARTS))
                && cluster.masters().size() == 1) {
            warn.accept("the API is away while the only apiserver restarts", "choose the time of the apply");
        }
        return all;
    }
}
