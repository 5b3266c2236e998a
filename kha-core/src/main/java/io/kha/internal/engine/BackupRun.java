package io.kha.internal.engine;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.recipe.BackupAllowed;
import io.kha.internal.recipe.BackupContents;
import io.kha.internal.recipe.SnapshotKept;
import io.kha.step.Inventory;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.UnknownRead;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a backup. The file gets its name only after it was read back whole. */
public record BackupRun(Engine engine, Cluster cluster, Inventory inventory, Backup backup) {
    /** Pieces of a megabyte in one execution, and so in memory. */
    private static final int AT_ONCE = 16;

    /** Returns the size of etcd's snapshot in bytes. */
    public long run() throws InterruptedException {
        var file = backup.file().toAbsolutePath();
        var folder = file.getParent();
        if (Files.exists(file) || folder == null || !Files.isDirectory(folder)) {
            throw new KhaException(file
                    + (Files.exists(file)
                            ? " exists, and kha overwrites no backup: give another name"
                            : " is in no folder that exists: create the folder"));
        }
        var hosts = Stream.concat(cluster.masters().stream(), cluster.etcdMembers().stream())
                .distinct()
                .toList();
        var fleet = engine.read(
                cluster, inventory, hosts, host -> SnapshotKept.firstReads(new Scope(host, cluster, inventory)));
        BackupAllowed.require(fleet);
        var contents = BackupContents.of(fleet);
        var member = SnapshotKept.source(fleet, inventory);
        try {
            var part = Files.createTempFile(folder, ".kha-backup-", ".part"); // for its owner alone
            try {
                try (var raw = Files.newOutputStream(part);
                        var out = BackupFile.begin(
                                BackupCipher.around(raw, backup, engine.source().random()), contents)) {
                    snapshot(member, out);
                }
                try (var channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                    channel.force(true);
                }
                var read = BackupFile.read(part, backup, OutputStream.nullOutputStream());
                Files.move(part, file);
                return read.bytes();
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException | UnknownRead e) {
            throw new KhaException("no backup was made in " + file + ": " + e.getMessage(), e);
        }
    }

    /** After a failure the pieces stay until the next backup or a reset. */
    private void snapshot(Host member, OutputStream out) throws IOException, InterruptedException {
        var kept = new SnapshotKept(Long.toHexString(engine.source().random().nextLong()), true);
        carryOut(member, kept);
        var told = engine.read(cluster, List.of(member), host -> List.of(kept.count()))
                .seen(member)
                .text(kept.count().path());
        int count = Integer.parseInt("0" + told.strip());
        for (int from = 0; from < count; from += AT_ONCE) {
            var pieces = IntStream.range(from, Math.min(count, from + AT_ONCE))
                    .mapToObj(kept::piece)
                    .toList();
            var seen = engine.read(cluster, List.of(member), host -> List.copyOf(pieces))
                    .seen(member);
            for (var piece : pieces) {
                var bytes = seen.get(piece).secret();
                if (bytes == null) {
                    throw new IOException(piece.path() + " is gone on " + member + "; another backup may have begun");
                }
                out.write(bytes.reveal());
            }
        }
        carryOut(member, new SnapshotKept(kept.name(), false));
    }

    private void carryOut(Host member, SnapshotKept step) throws InterruptedException {
        engine.carryOut(
                cluster,
                Recipe.of(List.of(Placement.on(c -> List.of(member), step))),
                inventory,
                Set.of(),
                "no backup was made");
    }
}
