package io.kha.internal.recipe.upgrade;

import io.kha.AptPrograms;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.KubernetesPackages;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.UnitProgram;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives drained nodes the kubelet of the definition's version. All other programs are there already. */
public final class KubeletUpgraded extends DrainingStep {
    public KubeletUpgraded() {
        super("upgrade/kubelet", "the kubelet has the definition's version", "kubelet");
    }

    /** The operations that replace the kubelet of a node; none if the node has the wanted one. */
    static List<Op> install(Seen seen, Fleet fleet) {
        if (!Roles.isNode(seen)) {
            return List.of();
        }
        return fleet.cluster().programs() instanceof AptPrograms apt
                ? KubernetesPackages.kubelet(seen, fleet.cluster(), apt)
                : KubernetesFiles.kubelet(seen, fleet);
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var same = cluster.binaries().isPresent()
                ? Pending.unitVersion(UnitProgram.KUBELET, seen, cluster).isEmpty()
                : install(seen, fleet).isEmpty();
        return same ? Optional.empty() : Optional.of("the kubelet has another version");
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        if (fleet.cluster().binaries().isPresent()) {
            return HostUnit.ops(HostUnit.of(UnitProgram.NODE, seen.host(), fleet), seen, true);
        }
        var ops = new ArrayList<Op>();
        if (!Roles.isMaster(seen)) {
            ops.add(ControlPlaneUpgraded.kubeadm(seen.host(), fleet.cluster(), false, Map.of()));
        }
        ops.addAll(install(seen, fleet));
        ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
        ops.add(
                Roles.isMaster(seen)
                        ? StaticPods.restartKubelet()
                        : new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
        return ops;
    }
}
