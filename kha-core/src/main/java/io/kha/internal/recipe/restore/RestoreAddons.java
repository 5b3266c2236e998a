package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.base.Where;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Anchored;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepSeries;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.ArrayList;
import java.util.List;

/** Whether a restore installs the add-ons. A plan that only finishes one leaves them to the next plan, so that none can keep it from ending. */
public final class RestoreAddons {
    private RestoreAddons() {}

    public static Recipe recipe(Recipe recipe, Restore restore) {
        return RestoreRecipe.of(restore.swaps() ? recipe : withoutAddons(recipe), restore);
    }

    /** If nodes need a chart, the steps that wait for them are left out too. */
    private static Recipe withoutAddons(Recipe recipe) {
        var all = new ArrayList<Placement>();
        boolean between = false;
        for (var p : recipe.placements()) {
            var series = StepId.of(p.step().id())
                    .filter(id -> id == StepId.ADDONS_BEFORE_NODES || id == StepId.ADDONS_INSTALLED);
            if (series.isPresent()) {
                all.add(StepSeries.of(series.get(), p.step().title(), cluster -> List.of())
                        .after(p.after().toArray(String[]::new)));
                between = series.get() == StepId.ADDONS_BEFORE_NODES;
            } else if (List.of(
                            StepId.CHARTS_RENDERED.id(),
                            StepId.CHARTS_OBJECTS_MOVED.id(),
                            StepId.ADDONS_OBJECTS_REMOVED.id())
                    .contains(p.step().id())) {
                all.add(new Placement(p.step(), cluster -> List.of(), p.after(), p.rolling(), p.gate()));
            } else {
                var where = Where.when(
                        cluster -> AllAddons.beforeNodes(cluster).isEmpty(),
                        cluster -> List.copyOf(p.where().apply(cluster)));
                var hosts = p.where() instanceof Anchored it
                        ? new Anchored(where, it.anchor(), it.before(), it.strict())
                        : where;
                all.add(between ? new Placement(p.step(), hosts, p.after(), p.rolling(), p.gate()) : p);
            }
        }
        return Recipe.of(all);
    }
}
