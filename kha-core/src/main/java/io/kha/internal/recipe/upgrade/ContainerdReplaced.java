package io.kha.internal.recipe.upgrade;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.runtime.RuntimeCheck;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;

/**
 * Gives drained nodes the containerd and runc that the definition downloads. In an upgrade they wait for the kubelet's drain, unless a
 * master's containerd is too old for the kubeadm that upgrades its control plane.
 */
public final class ContainerdReplaced extends DrainingStep {
    public ContainerdReplaced() {
        super(StepId.UPGRADE_CONTAINERD, "containerd and runc have the definition's versions", "containerd");
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        boolean first = cluster.masters().contains(seen.host()) || hasBegun(seen);
        return ContainerdPlaced.reasonToDrain(seen, fleet)
                .filter(_ -> (first && RuntimeCheck.isTooOld(seen, cluster))
                        || !Components.of(cluster).hasOtherKubelet(seen, fleet));
    }

    /** The kubelet asks for the runtime's version of the CRI and its cgroup driver only when it starts. */
    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        return Lists.with(
                ContainerdPlaced.reasonToDrain(seen, fleet).isPresent() ? ContainerdPlaced.ops(seen, fleet) : List.of(),
                new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
    }
}
