package io.kha;

import io.kha.internal.recipe.ResetRecipe;
import io.kha.internal.recipe.RotationRecipe;
import io.kha.step.Inventory;
import io.kha.step.Recipe;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Applies a plan by the recipe that made it: that of a reset, of a rotation, of a restore, or the ordinary recipe. */
record Applier(Resources resources, Recipe ordinary) {
    Outcome apply(Plan plan, Set<String> absent, Consumer<RunEvent> listener, Runnable idle, Cancellation cancellation)
            throws InterruptedException {
        var reset = ResetRecipe.of(plan);
        var rotation = RotationRecipe.of(plan);
        var accepted = new HashSet<>(plan.absent());
        accepted.addAll(absent);
        return resources
                .engine()
                .apply(
                        plan,
                        reset.or(() -> rotation)
                                .orElseGet(() -> resources.restores().recipe(plan, ordinary)),
                        reset.isPresent()
                                ? Inventory.EMPTY
                                : resources.inventories().read(plan.cluster()),
                        rotation.isPresent() ? Set.of() : accepted,
                        listener,
                        idle,
                        cancellation);
    }
}
