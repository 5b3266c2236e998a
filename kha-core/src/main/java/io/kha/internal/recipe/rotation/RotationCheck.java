package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.Fleet;
import java.util.List;

/** Warns of a rotation that is under way: until its end the cluster trusts the old keys. */
public final class RotationCheck extends NamedCheck {
    public RotationCheck() {
        super("pki/rotation", Cluster::masters, StaleMasters.READS);
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var stale = StaleMasters.names(fleet);
        if (!stale.isEmpty()) {
            return stale.stream()
                    .map(name -> error(fleet, name, StaleMasters.WHAT, StaleMasters.remedy(List.of(name))))
                    .toList();
        }
        return RotationNote.of(fleet).stream()
                .map(note -> warning(fleet, fleet.cluster().name(), note.state(fleet), note.remedy(fleet.cluster())))
                .toList();
    }
}
