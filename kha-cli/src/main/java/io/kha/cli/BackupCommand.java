package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.RunEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = "Writes etcd's data and the cluster's keys into a new file.",
        footer = {"%nExample:", "  kha backup prod.backup --encryption-key backup.key"})
final class BackupCommand extends ClusterCommand {
    @Parameters(
            paramLabel = "BACKUP",
            description = "The file to write, or - for standard output. It has all Secrets of the cluster.")
    private Path target = Path.of("");

    @Mixin
    private BackupKey key = new BackupKey();

    @Option(
            names = "--survivor",
            paramLabel = "HOST",
            description = "Read this member's disk, for when etcd's quorum is lost for good.")
    private @Nullable String survivor;

    @Option(
            names = "--snapshot",
            paramLabel = "HOST:NAME",
            description = "Copy this snapshot, which kha snapshots lists. A reset deletes those on the hosts.")
    private @Nullable String snapshot;

    @Override
    void checkOptions() {
        if (snapshot != null && survivor != null) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL, "a backup has one source: give either --snapshot or --survivor");
        }
        if (BackupKey.isStream(target) && json()) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    "the backup and --json cannot share standard output: name a file, or drop --json");
        }
        if (BackupKey.isStream(target) && !terminal().window().equals(Window.NONE)) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL, "a backup is not written to a terminal: name a file, or add a pipe");
        }
    }

    @Override
    void heard(RunEvent event) {
        if (event.event() instanceof Event.Warned) {
            terminal().err().println(event);
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var backup = key.to(target, terminal());
        long size = snapshot != null
                ? kha.copy(cluster, Snapshots.named(snapshot, kha, cluster), backup)
                : survivor == null ? kha.backup(cluster, backup) : kha.backup(cluster, backup, survivor);
        if (backup.output().isPresent()) {
            terminal().err().println("Checked the backup, and wrote it to standard output.");
            return Main.DONE;
        }
        result("Wrote and checked " + target + ".", Map.of("file", target.toString(), "snapshotBytes", size));
        return Main.DONE;
    }
}
