package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.ArrayList;

/** Marks the restore as begun before it wipes a master or a member, so that no ordinary plan builds on what is left. */
final class RebuildBegun extends FixedReadsStep implements MaintenanceStep {
    private final Restore restore;

    RebuildBegun(Restore restore) {
        super(
                StepId.RESTORE_BEGUN,
                "the etcd member has recorded that the restore rebuilds hosts",
                Lists.with(RestoreProgress.READS, TimerFiles.FOLDERS, TimerFiles.ROTATIONS));
        this.restore = restore;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var misfits = new Misfits(restore, fleet);
        var begun = NeededOps.text(seen, RestoreProgress.BEGUN.path(), "");
        if (begun.isEmpty() || !misfits.includeControlPlane()) {
            return Decision.satisfied();
        }
        var former = FormerCluster.of(fleet)
                .filter(_ -> new RestoreProgress(fleet).isStopped())
                .orElseGet(() -> FormerCluster.before(restore, fleet));
        var ops = new ArrayList<>(FormerClusterNoted.ops(former, seen, fleet));
        if (RotationNote.of(fleet).isEmpty()
                && fleet.answering(cluster.masters()).stream().map(fleet::seen).anyMatch(misfits::hasOtherKeys)) {
            ops.addAll(TimerFiles.keysRestored(seen, restore.id()));
        }
        ops.addAll(NeededOps.text(seen, Restore.NOTE.path(), Restore.Stage.BEGUN.note(restore.id())));
        return Decision.change("masters or etcd members do not match the backup", Lists.concat(ops, begun));
    }
}
