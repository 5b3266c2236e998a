package io.kha.internal.recipe.rotation;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Removes files of a rotation that is over. */
record RotationCleared(String id, String title, List<String> paths) implements BuiltInStep {
    @Override
    public List<Read<?>> reads(Scope scope) {
        return paths.stream().<Read<?>>map(Read::file).toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var over = RotationNote.of(fleet).filter(RotationNote::isOver).isPresent();
        return Decision.of(
                "the rotation is over", over ? NeededOps.removed(seen, paths.toArray(String[]::new)) : List.of());
    }
}
