package io.kha.internal.recipe.rotation;

import io.kha.Rotation;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Set;

/**
 * Notes on a master that a stage begins or has ended.
 *
 * @param keys what a rotation that only begins is to replace
 */
record RotationNoted(Rotation stage, boolean done, Set<Rotation.Key> keys) implements BuiltInStep {
    @Override
    public String id() {
        return (done ? StepId.STAGE_DONE : StepId.STAGE_BEGUN).in(stage);
    }

    @Override
    public String title() {
        return "the master has recorded the " + (done ? "end" : "beginning") + " of the rotation stage";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(RotationNote.READ);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var note = RotationNote.of(fleet);
        var due = note.map(now -> done ? now.stage() == stage : now.next() == stage && !now.isOver())
                .orElse(stage == Rotation.TRUST_BOTH && !keys.isEmpty());
        List<Op> ops = due && Roles.isMaster(seen) // any other gets the note after its join
                ? new RotationNote(note.map(RotationNote::keys).orElse(keys), stage, done).write(seen)
                : List.of();
        return Decision.of("the rotation's state file does not record this yet", ops);
    }
}
