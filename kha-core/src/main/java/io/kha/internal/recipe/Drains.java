package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.internal.recipe.components.UnitsRestarted;
import io.kha.internal.recipe.settings.KubeletSet;
import io.kha.internal.recipe.upgrade.ContainerdReplaced;
import io.kha.internal.recipe.upgrade.DockerProxyChanged;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.recipe.upgrade.KubeletStateRenewed;
import io.kha.internal.recipe.upgrade.KubeletUpgraded;
import io.kha.internal.recipe.upgrade.MaintenanceAllowed;
import io.kha.internal.recipe.upgrade.MovedToContainerd;
import io.kha.internal.recipe.upgrade.RollingHostUpdate;
import io.kha.internal.recipe.workloads.DrainsEnded;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.StepId;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.List;
import java.util.stream.Stream;

/** The standard steps that drain nodes, and the steps around them that have to know which of these a recipe has. */
public final class Drains {
    static final DrainingStep RUNTIME = new MovedToContainerd();
    static final DrainingStep CONTAINERD = new ContainerdReplaced();
    static final DrainingStep KUBELET = new KubeletUpgraded();
    static final DrainingStep DOCKER_PROXY = new DockerProxyChanged();
    static final DrainingStep HOST_UPDATE = new RollingHostUpdate();

    /** Drains nothing itself. */
    static final Step NODE_UNITS = new UnitsRestarted(
            StepId.BINARIES_NODE_SET, "the kubelet and kube-proxy have their settings", UnitProgram.NODE);

    static final DrainingStep KUBELET_STATE = new KubeletStateRenewed(new KubeletSet(), NODE_UNITS);
    static final List<DrainingStep> ALL =
            List.of(RUNTIME, CONTAINERD, KUBELET, DOCKER_PROXY, HOST_UPDATE, KUBELET_STATE);

    private Drains() {}

    static Step allowed(List<DrainingStep> drains) {
        return new MaintenanceAllowed(drains, Cluster::leaving);
    }

    static Step paced(List<DrainingStep> drains) {
        return DrainsPaced.ofMaintenance(StepId.DRAINS_PACED, fleet -> DrainingStep.due(drains, fleet));
    }

    static Step ended(List<DrainingStep> drains) {
        return new DrainsEnded(fleet -> DrainingStep.due(drains, fleet));
    }

    /** A step as a recipe with only these placements needs it: none expects the drains of a step that was left out. */
    static Step fitted(Step step, List<Placement> placements) {
        var steps = placements.stream().map(Placement::step).toList();
        var drains = ALL.stream().filter(steps::contains).toList();
        return Stream.of(allowed(drains), paced(drains), ended(drains))
                .filter(anew -> anew.getClass() == step.getClass() && anew.id().equals(step.id()))
                .findFirst()
                .orElse(step);
    }
}
