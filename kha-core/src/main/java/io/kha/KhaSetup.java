package io.kha;

import io.kha.internal.operations.DrillTarget;
import io.kha.internal.pki.PkiProbe;
import io.kha.internal.recipe.StandardChecks;
import io.kha.internal.recipe.node.PoolsCheck;
import io.kha.internal.step.Providers;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusParts;
import io.kha.internal.util.Libraries;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps, checks and parts of a status that a {@link Kha} works with. */
final class KhaSetup {
    final @Nullable ClusterApi api;
    final Recipe recipe;
    final List<Check> checks;
    final List<StatusPart> parts = new ArrayList<>(StandardChecks.statusParts());
    final boolean incomplete;

    KhaSetup(KhaOptions options) {
        Libraries.exportToClassPath();
        Libraries.check(new PkiProbe());
        this.api = Resources.chosenApi(options.api, options.recipe);
        this.incomplete = api == null && options.recipe == null;
        this.recipe = options.recipe != null ? options.recipe : Recipe.standard(api);
        this.checks = new ArrayList<>(StandardChecks.all(recipe));
        if (api != null) {
            checks.addAll(api.checks());
            checks.add(new PoolsCheck());
        }
        if (api != null) {
            Providers.find(StatusParts.class).ifPresent(it -> parts.addAll(it.statusParts()));
        }
        checks.addAll(options.checks);
    }

    DrillTarget target(Resources it, Cluster cluster) {
        return new DrillTarget(it.engine(), cluster, it.inventories().read(cluster), checks, parts);
    }

    Report verified(DrillTarget target) throws InterruptedException {
        return incomplete ? MissingApi.addTo(target.verify(), target.cluster()) : target.verify();
    }

    void requireApi() {
        if (incomplete) {
            throw MissingApi.exception();
        }
    }
}
