package io.kha.internal.recipe.addons;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;

/** {@code charts/helm-removed}: the masters of a definition without Helm have none. Until then, it shows that there may be releases. */
final class HelmRemoved extends FixedReadsStep implements MaintenanceStep {
    HelmRemoved() {
        super(StepId.CHARTS_HELM_REMOVED, "Helm is removed", Lists.with(Roles.reads(), Read.file(Helm.PROGRAM)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ops = NeededOps.removed(seen, Helm.PROGRAM);
        var now = fleet.advisory();
        if (!ops.isEmpty() && ControlPlane.existing(now).isPresent()) {
            // Throws if the plan cannot know the releases, and so does not uninstall them.
            if (Revision.in(now, Revision.ALL).stream().anyMatch(revision -> revision.isKept(now))) {
                return Decision.satisfied();
            }
        }
        return Decision.of("the definition has no Helm", ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }
}
