package io.kha.internal.step;

import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.List;

/** A step that protects a cluster, and that plans of format 1 cannot show. Such a plan is applied as it was approved, without the step. */
public interface Safeguard extends MaintenanceStep {
    /** Returns a recipe in which safeguards have no hosts. */
    static Recipe without(Recipe recipe) {
        return Recipe.of(recipe.placements().stream()
                .map(p -> p.step() instanceof Safeguard ? Placement.on(cluster -> List.of(), p.step()) : p)
                .toList());
    }
}
