package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Rotation;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each step is in a recorded plan, so that no change of a step goes unseen. */
class RecordedStepsTest {
    private static final Pattern PLANNED = Pattern.compile("(?m)^(\\S+) on ");
    private static final Pattern REFUSING =
            Pattern.compile("(?m)^== " + WithRecordedPlans.REFUSAL + "(.+)\n(?:WARNING .*\n)*ERROR ");

    /** The steps that no plan can show, with the reason. */
    private static final Map<String, String> NEVER_SHOWN = Map.of(
            "addons/before-nodes", "only the place of the charts that nodes need",
            "addons/installed", "only the place of the definition's add-ons",
            "snapshot/upgrade-awaited", "always satisfied: hosts only wait there",
            "snapshot/rotation-awaited", "always satisfied: hosts only wait there",
            "snapshot/restore-awaited", "always satisfied: hosts only wait there");

    @Test
    void everyStepOfEveryRecipeIsInARecordedPlan() throws IOException {
        var standard = Recipe.standard(new KubernetesApi());
        var recipes = new ArrayList<>(
                List.of(standard, Internals.resetOfCluster(), Internals.resetOf(List.of()), Internals.requests()));
        recipes.add(RenewalRecipe.of(standard.placements(), List.of()));
        recipes.addAll(Internals.restores(standard).values());
        Stream.of(Rotation.values()).map(Internals::rotation).forEach(recipes::add);
        var missing = new TreeSet<String>();
        recipes.forEach(recipe -> missing.addAll(OrderText.ids(recipe)));
        missing.removeAll(shown());

        var excused = new TreeSet<>(NEVER_SHOWN.keySet());
        excused.removeAll(missing);
        assertEquals(Set.of(), excused, "these steps are shown or gone: take them out of NEVER_SHOWN");
        missing.removeAll(NEVER_SHOWN.keySet());
        assertEquals(
                Set.of(), missing, "no recorded plan shows these steps: record one in a subclass of WithRecordedPlans");
    }

    private static Set<String> shown() throws IOException {
        var ids = new HashSet<String>();
        try (var files = Files.newDirectoryStream(WithRecordedPlans.PLANS, "*.txt")) {
            for (var file : files) {
                var text = Files.readString(file);
                Stream.of(PLANNED, REFUSING)
                        .flatMap(pattern -> pattern.matcher(text).results())
                        .forEach(found -> ids.addAll(List.of(found.group(1).split(" "))));
            }
        }
        return ids;
    }
}
