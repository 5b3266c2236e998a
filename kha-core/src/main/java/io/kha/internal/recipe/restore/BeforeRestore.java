package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.recipe.backup.SnapshotOccasion;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** The occasion of the snapshot before a restore, which is what mends an etcd that can give no snapshot. */
record BeforeRestore(Restore restore) implements SnapshotOccasion {
    @Override
    public StepId step() {
        return StepId.SNAPSHOT_RESTORE;
    }

    @Override
    public StepId awaited() {
        return StepId.SNAPSHOT_RESTORE_AWAITED;
    }

    @Override
    public List<Read<?>> reads() {
        return List.of(Restore.NOTE);
    }

    @Override
    public Optional<String> due(Fleet fleet) {
        var begun = fleet.answering(fleet.cluster().etcdMembers()).stream()
                .anyMatch(member -> restore.reached(Restore.Stage.STOPPED, fleet.seen(member)));
        return begun ? Optional.empty() : Optional.of(restore.id());
    }

    @Override
    public Decision withoutQuorum(Fleet fleet) {
        return Decision.satisfied();
    }

    /** Other restores can be undone. Once a member is wiped, the others may have older data than its snapshot. */
    @Override
    public boolean isIrreversible(Fleet fleet) {
        var now = fleet.advisory();
        return now.answering(now.cluster().etcdMembers()).stream()
                        .map(now::seen)
                        .filter(member -> member.get(RestoreProgress.BEGUN).exists())
                        .noneMatch(member ->
                                member.file(Notes.REBUILT).exists() && !EtcdData.exists(member, now.cluster()))
                && new Misfits(restore, now).includeControlPlane();
    }

    /** A restore that fails before its first note begins again under another second. */
    @Override
    public String attempted(String operation) {
        return operation.replaceFirst("-\\d+$", "");
    }

    @Override
    public boolean mendsEtcd() {
        return true;
    }

    @Override
    public boolean needs(SnapshotName snapshot) {
        return snapshot.taken().equals(restore.contents().taken());
    }
}
