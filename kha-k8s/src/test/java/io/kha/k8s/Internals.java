package io.kha.k8s;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Rotation;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.binaries.RequestsMade;
import io.kha.internal.recipe.removal.ResetRecipe;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreRecipe;
import io.kha.internal.recipe.rotation.RotationRecipe;
import io.kha.internal.step.StepSeries;
import io.kha.step.Recipe;
import io.kha.transport.Content;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the recordings need of kha-core and no exported type tells. When that code moves, only this class follows it. */
final class Internals {
    private Internals() {}

    static Recipe resetOfCluster() {
        return ResetRecipe.ofCluster();
    }

    static Recipe resetOf(List<Host> hosts) {
        return ResetRecipe.ofHosts(hosts);
    }

    static Recipe rotation(Rotation stage) {
        return RotationRecipe.of(stage, Rotation.Key.values());
    }

    static Recipe requests() {
        return RequestsMade.recipe();
    }

    static Recipe withAddons(Recipe recipe, Cluster cluster) {
        return StepSeries.expanded(recipe, cluster);
    }

    /** The recipe of each kind of restore, by its name. */
    static Map<String, Recipe> restores(Recipe standard) {
        var all = new LinkedHashMap<String, Restore>();
        all.put("restore", ofBackup(true));
        all.put("restore, repeated after the swap", ofBackup(false));
        all.put("restore, finished by an ordinary plan", new Restore("0123456789ab-1", Optional.empty(), false));
        all.put("restore, given up", new Restore("000000000000-1", Optional.empty(), true));
        all.put("restore, given up, after the swap", new Restore("000000000000-1", Optional.empty(), false));
        all.put("undo", new Restore("000000000001-1", Optional.empty(), true));
        all.put("undo, after the swap", new Restore("000000000001-1", Optional.empty(), false));
        var recipes = new LinkedHashMap<String, Recipe>();
        all.forEach((name, restore) -> recipes.put(name, RestoreRecipe.of(standard, restore)));
        return recipes;
    }

    /** The type of a backup that was read is private to its package, and the public way to one needs a running cluster. */
    private static Restore ofBackup(boolean swaps) {
        var contents = new BackupContents(Instant.EPOCH, Map.of(), "10.0.0.80:6443", List.of(), Map.of());
        try {
            var unpacked = Class.forName(Restore.class.getName() + "$Unpacked")
                    .getDeclaredConstructor(BackupContents.class, Content.Local.class, long.class);
            unpacked.setAccessible(true);
            var backup = unpacked.newInstance(contents, new Content.Local(Path.of("snapshot"), 1, "0".repeat(64)), 1L);
            return Restore.class
                    .getConstructor(String.class, Optional.class, boolean.class)
                    .newInstance("0123456789ab-1", Optional.of(backup), swaps);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a restore is made in another way now", e);
        }
    }
}
