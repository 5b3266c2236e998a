package io.kha.internal.recipe.upgrade;

import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;

/** Gives drained nodes the kubelet of the definition's version, and in the same drain a newer containerd of kha's. All other programs are there already. */
public final class KubeletUpgraded extends DrainingStep {
    public KubeletUpgraded() {
        super(StepId.UPGRADE_KUBELET, "the kubelet has the definition's version", "kubelet");
    }

    @Override
    Optional<String> reason(Seen seen, Fleet fleet) {
        return Optional.of("the kubelet is not at the defined version")
                .filter(_ -> Components.of(fleet.cluster()).hasOtherKubelet(seen, fleet));
    }

    @Override
    List<Op> work(Seen seen, Fleet fleet) {
        var runtime = ContainerdPlaced.reasonToDrain(seen, fleet).isPresent()
                ? ContainerdPlaced.ops(seen, fleet)
                : List.<Op>of();
        return Lists.concat(runtime, Components.of(fleet.cluster()).upgradeNode(seen, fleet));
    }
}
