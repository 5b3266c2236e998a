package io.kha;

import io.kha.internal.recipe.StandardRecipe;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import io.kha.step.Source;
import io.kha.step.StatusPart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The values of a {@link Kha.Builder}. Null stands for the default. */
final class KhaOptions {
    @Nullable
    Recipe recipe;

    @Nullable
    ClusterApi api;

    @Nullable
    Executor executor;

    @Nullable
    Source source;

    @Nullable
    FileCache fileCache;

    int parallelism = 16;
    Consumer<RunEvent> listener = event -> {};
    final List<Check> checks = new ArrayList<>();

    /** The given client for the Kubernetes API, otherwise the recipe's, otherwise that of the module kha-k8s. */
    @Nullable
    ClusterApi chosenApi() {
        if (api != null) {
            return api;
        }
        return recipe != null && recipe.api().isPresent() ? recipe.api().get() : Libraries.clusterApi();
    }

    List<Check> allChecks(@Nullable ClusterApi chosen) {
        var all = new ArrayList<>(StandardRecipe.checks());
        if (chosen != null) {
            all.addAll(chosen.checks());
        }
        all.addAll(checks);
        return all;
    }

    static List<StatusPart> statusParts(@Nullable ClusterApi chosen) {
        var all = new ArrayList<>(StandardRecipe.statusParts());
        if (chosen != null) {
            all.addAll(chosen.statusParts());
        }
        return all;
    }
}
