package io.kha.internal.engine;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.Problem;
import io.kha.internal.recipe.Restore;
import io.kha.internal.recipe.RestoreFinished;
import io.kha.internal.recipe.RestoreRecipe;
import io.kha.internal.recipe.RestoreWarnings;
import io.kha.internal.shell.Sha256;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.transport.Content;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.crypto.io.InvalidCipherTextIOException;
import org.jspecify.annotations.Nullable;

/** Plans restores, and keeps the snapshot of the last one in a temporary folder. Not thread-safe. */
public final class Restores implements AutoCloseable {
    private @Nullable TemporaryFolder folder;
    private Optional<Restore> last = Optional.empty();

    /** An ordinary plan. It also finishes a restore whose members have all swapped, at the cost of reading the hosts again. */
    public static Plan ordinary(Engine engine, Cluster cluster, Recipe recipe, Inventory inventory, Set<String> absent)
            throws InterruptedException {
        var plan = engine.plan(cluster, recipe, inventory, absent);
        if (!RestoreFinished.isDue(plan)) {
            return plan;
        }
        var members = members(engine, cluster);
        var restore = Restore.finishing(members);
        return restore.isEmpty() ? plan : plan(engine, restore.get(), members, recipe, inventory, absent);
    }

    /** The plan that gives the last restore up, or undoes it. */
    public static Plan undo(Engine engine, Cluster cluster, Recipe recipe, Inventory inventory, Set<String> absent)
            throws InterruptedException {
        var members = members(engine, cluster);
        var restore = Restore.undoing(members);
        if (restore.isPresent()) {
            return plan(engine, restore.get(), members, recipe, inventory, absent);
        }
        // A member that does not answer may have the only note.
        var plan = engine.plan(
                cluster,
                Recipe.of(List.of(Placement.on(Cluster::etcdMembers, new RestoreFinished()))),
                inventory,
                absent);
        return plan.errors().isEmpty() ? with(plan, List.of(RestoreWarnings.nothingToUndo(members))) : plan;
    }

    private static Fleet members(Engine engine, Cluster cluster) throws InterruptedException {
        return engine.read(cluster, cluster.etcdMembers(), host -> Restore.reads(cluster));
    }

    private static Plan plan(
            Engine engine, Restore restore, Fleet members, Recipe recipe, Inventory inventory, Set<String> absent)
            throws InterruptedException {
        var plan = engine.plan(members.cluster(), RestoreRecipe.of(recipe, restore), inventory, absent);
        return plan.errors().isEmpty() || !restore.swaps() ? with(plan, RestoreWarnings.of(restore, members)) : plan;
    }

    private static Plan with(Plan plan, List<Problem> warnings) {
        return plan.with(
                plan.steps(),
                Stream.concat(plan.problems().stream(), warnings.stream()).toList(),
                plan.executions());
    }

    public Plan plan(
            Engine engine, Cluster cluster, Recipe recipe, Inventory inventory, Backup backup, Set<String> absent)
            throws InterruptedException {
        close();
        if (!Files.isRegularFile(backup.file())) {
            throw new KhaException(backup.file() + " is not a file: give the path of a backup");
        }
        try {
            folder = TemporaryFolder.make();
            var path = folder.folder().resolve("snapshot.db.gz");
            var digest = Sha256.start();
            BackupFile read;
            try (var out = new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(path)), digest)) {
                read = BackupFile.read(backup.file(), backup, out);
            }
            var snapshot =
                    new Content.Local(path, Files.size(path), HexFormat.of().formatHex(digest.digest()));
            var members = members(engine, cluster);
            var restore = Restore.of(read.contents(), snapshot, read.bytes(), members);
            last = Optional.of(restore);
            return plan(engine, restore, members, recipe, inventory, absent);
        } catch (IOException e) {
            throw new KhaException(
                    backup.file() + " cannot be restored ("
                            + (e instanceof InvalidCipherTextIOException
                                    ? "the passphrase is wrong, or the file is damaged"
                                    : e.getMessage())
                            + "): " + (backup.key().isPresent() ? "check the passphrase, or " : "")
                            + "take another backup's file",
                    e);
        }
    }

    /** The recipe that applies a plan: the given one, with the steps of a restore if the plan has them. */
    public Recipe recipe(Plan plan, Recipe recipe) {
        return !RestoreRecipe.made(plan)
                ? recipe
                : RestoreRecipe.of(
                        recipe,
                        Restore.in(plan, last)
                                .orElseThrow(
                                        () -> new KhaException(
                                                "the plan restores a backup that this Kha has not read: call restore(cluster, backup) first, then apply the plan")));
    }

    @Override
    public void close() {
        var old = folder;
        folder = null;
        last = Optional.empty();
        try {
            if (old != null) {
                old.close();
            }
        } catch (IOException e) {
            throw new KhaException("a temporary copy of a snapshot cannot be removed: " + e, e);
        }
    }
}
