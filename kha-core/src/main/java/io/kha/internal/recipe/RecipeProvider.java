package io.kha.internal.recipe;

import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Providers;
import io.kha.internal.step.StandardSteps;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.ClusterApi;
import io.kha.step.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Provides the standard recipe, and parts of it, as a service. */
public final class RecipeProvider implements StandardSteps {
    @Override
    public List<Placement> placements(@Nullable ClusterApi api) {
        return StandardRecipe.placements(api);
    }

    @Override
    public List<Placement> selected(List<Placement> kept, Set<String> missing) {
        var standard = missing.stream().filter(id -> StepId.of(id).isPresent()).collect(Collectors.toSet());
        return standard.isEmpty() ? kept : without(kept, standard, placements(Providers.clusterApi()));
    }

    @Override
    public List<Placement> without(List<Placement> kept, Set<String> missing, List<Placement> whole) {
        var optional = whole.stream()
                .filter(p -> p.step() instanceof MaintenanceStep)
                .map(p -> p.step().id())
                .collect(Collectors.toSet());
        var next = new ArrayList<Placement>();
        for (var p : kept) {
            var step = p.step() instanceof MaintenanceStep ? Drains.fitted(p.step(), kept) : p.step();
            boolean drops = step instanceof MaintenanceStep || Trait.DROPS_WAITS.isOf(step.id());
            var after = new HashSet<>(p.after());
            after.removeIf(id -> missing.contains(id) && (drops || optional.contains(id)));
            next.add(new Placement(step, p.where(), after, p.rolling(), p.gate()));
        }
        return next;
    }
}
