package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.ArrayList;

/** Completes a master that has joined during a rotation. The rotation's note comes last, and shows that this is done. */
public final class RotationJoined extends FixedReadsStep implements MaintenanceStep {
    public RotationJoined() {
        super(
                StepId.ROTATION_JOINED,
                "a new master takes part in the rotation",
                Lists.with(Roles.reads(), RotationNote.READ));
    }

    static boolean isUnjoinedMaster(Seen seen, Cluster cluster) {
        return cluster.masters().contains(seen.host())
                && !seen.file(Notes.MASTER).exists();
    }

    /** Whether the host's kubeconfigs may still have only the one CA that kubeadm's join writes. */
    static boolean trustsOneCa(Seen seen, Fleet fleet) {
        return fleet.cluster().binaries().isEmpty()
                && seen.file(RotationNote.SIGNER).exists()
                && RotationNote.of(seen).isEmpty();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var note = RotationNote.underWay(fleet);
        if (note.isEmpty() || RotationNote.of(seen).isPresent() || !Roles.isMaster(seen)) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        if (trustsOneCa(seen, fleet)) {
            ops.add(new StaticPods(fleet.cluster()).trustBundle(seen.host()));
        }
        ops.addAll(note.get().write(seen));
        return Decision.change("the master has no state file for the rotation", ops);
    }
}
