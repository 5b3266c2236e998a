package io.kha.internal.recipe.hardening;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/**
 * After a cluster from binaries has dropped its hardening: removes the kubelet's drop-in before kha writes the programs' files with their usual
 * mode. Otherwise the kubelet's restart would close them again.
 */
public final class ModesReleased extends FixedReadsStep implements MaintenanceStep {
    public ModesReleased() {
        super(
                StepId.HARDENING_MODES_RELEASED,
                "file hardening is removed from the kubelet's unit",
                List.of(Read.file(HardenedFiles.DROP_IN)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return fleet.cluster().hardening().isPresent()
                        || !seen.file(HardenedFiles.DROP_IN).exists()
                ? Decision.satisfied()
                : Decision.change(
                        "the host was hardened",
                        new Op.Remove(HardenedFiles.DROP_IN),
                        new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
    }
}
