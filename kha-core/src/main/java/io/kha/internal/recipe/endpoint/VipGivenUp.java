package io.kha.internal.recipe.endpoint;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.PackageUnit;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;

/** Stops keepalived on a leaving master before the others forget it. A keepalived that hears nobody takes the VIP. */
public final class VipGivenUp extends FixedReadsStep implements MaintenanceStep {
    private static final PackageUnit PACKAGES = new PackageUnit("keepalived.service");

    public VipGivenUp() {
        super(
                StepId.LEAVING_VIP,
                "the leaving host has given up the VIP",
                Lists.with(KeepalivedRuns.states(), Read.text(Notes.CLUSTER)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Ownership.isOurs(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(NeededOps.off(seen, Keepalived.UNIT));
        if (PACKAGES.usedByKha(seen)) {
            ops.addAll(NeededOps.off(seen, PACKAGES.unit()));
        }
        return Decision.of("keepalived runs", ops);
    }
}
