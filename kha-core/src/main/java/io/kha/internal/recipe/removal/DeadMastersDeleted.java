package io.kha.internal.recipe.removal;

import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.identity.Leaving;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.List;

/** Deletes the nodes of masters that are being replaced before an upgrade, because kubeadm upgrades nothing while a master is not Ready. */
public final class DeadMastersDeleted extends FixedReadsStep implements MaintenanceStep {
    public DeadMastersDeleted() {
        super(StepId.UPGRADE_DEAD_NODES, "the Node objects of dead masters are deleted", List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var upgrade = Pending.upgrade(fleet)
                || fleet.answering(Pending.upgradableMasters(fleet.cluster())).stream()
                        .anyMatch(m -> fleet.seen(m).get(Pending.UPGRADE.read()).exists());
        return upgrade
                ? NodesDeleted.delete(Leaving.deadNodes(fleet)
                        .filter(host -> seen.get(ApiLists.node(host)).status() != 404))
                : Decision.satisfied();
    }
}
