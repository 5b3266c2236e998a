package io.kha.internal.operations;

import io.kha.Plan;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.rotation.RotationAllowed;
import io.kha.internal.step.StepId;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Recipe;

/** What a job has to do with the cluster's history. */
record HistoryRules(Recipe recipe, Inventory inventory) {
    /** Whether the recipe applies definitions. One of a user's own steps alone does not, and claims no hosts that could keep a history. */
    boolean records() {
        return has(StepId.HOST_IDENTITY);
    }

    /** Whether plans belong to a revision. Resets and rotations apply no definition, but an old plan of theirs does harm too. */
    boolean binds() {
        return records()
                || has(StepId.DESTROY_CLUSTER)
                || has(StepId.RESET_HOST)
                || recipe.placements().stream().anyMatch(it -> it.step() instanceof RotationAllowed);
    }

    private boolean has(StepId id) {
        return recipe.placements().stream().anyMatch(it -> it.step().id().equals(id.id()));
    }

    /** Gives a plan the revision that it builds on. */
    Plan bound(Plan plan, Fleet fleet) {
        if (!binds()) {
            return plan;
        }
        var newest = History.of(fleet).newest();
        return plan.withRevision(
                newest.map(it -> it.ended() ? it.number() : it.number() - 1).orElse(0),
                records() && (!plan.isEmpty() || !isRecorded(fleet)));
    }

    /** Whether each master has this definition as the newest, from an apply that has ended. */
    private boolean isRecorded(Fleet fleet) {
        var form = NormalForm.of(fleet.cluster(), inventory);
        var newest =
                History.of(fleet).newest().filter(it -> it.ended() && it.form().equals(form));
        return newest.isPresent()
                && History.keepers(fleet).stream()
                        .allMatch(master ->
                                History.on(fleet.seen(master)).newest().equals(newest));
    }
}
