package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.step.Fleet;
import java.util.List;

/** Warns of a rotation that is under way: until its end the cluster trusts the old keys. */
public final class RotationCheck extends NamedCheck {
    public RotationCheck() {
        super("pki/rotation", Cluster::masters, List.of(RotationNote.READ));
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        return RotationNote.of(fleet).stream()
                .map(note -> warning(fleet.cluster().name(), note.state(), note.remedy(fleet.cluster())))
                .toList();
    }
}
