package io.kha.internal.engine;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.internal.recipe.Restore;
import io.kha.internal.recipe.RestoreRecipe;
import io.kha.internal.shell.Sha256;
import io.kha.step.Inventory;
import io.kha.step.Recipe;
import io.kha.transport.Content;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.crypto.io.InvalidCipherTextIOException;
import org.jspecify.annotations.Nullable;

/** Plans restores, and keeps the snapshot of the last one in a temporary folder. Not thread-safe. */
public final class Restores implements AutoCloseable {
    private @Nullable TemporaryFolder folder;
    private Optional<Restore> last = Optional.empty();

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
            last = Optional.of(Restore.of(
                    read.contents(),
                    snapshot,
                    read.bytes(),
                    engine.read(cluster, cluster.etcdMembers(), host -> Restore.reads(cluster))));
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
        return engine.plan(cluster, RestoreRecipe.of(recipe, last.get()), inventory, absent);
    }

    /** The recipe that applies a plan: the given one, with the steps of a restore if the plan has them. */
    public Recipe recipe(Plan plan, Recipe recipe) {
        return !RestoreRecipe.made(plan)
                ? recipe
                : RestoreRecipe.of(
                        recipe,
                        last.flatMap(restore -> restore.asIn(plan))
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
