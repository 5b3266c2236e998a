package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rehearse",
        description = "Test-restores a backup into a temporary etcd and API server. The cluster is not changed.",
        footer = {"%nExample:", "  kha rehearse prod.backup --encryption-key backup.key"})
final class Rehearse extends ClusterCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "A file that kha backup wrote, or - for standard input.")
    private @Nullable Path backup;

    @Mixin
    private BackupKey key = new BackupKey();

    @Option(names = "--snapshot", paramLabel = "HOST:NAME", description = "A snapshot that kha snapshots lists.")
    private @Nullable String snapshot;

    @Override
    void checkOptions() {
        if ((backup == null) == (snapshot == null)) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    "name one thing to rehearse: a backup file, - for standard input, or --snapshot");
        }
    }

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        var rehearsal = backup != null
                ? kha.rehearse(cluster, key.from(backup, terminal()))
                : kha.rehearse(cluster, Snapshots.named(Objects.requireNonNull(snapshot), kha, cluster));
        result(rehearsal, rehearsal);
        return rehearsal.passed() ? Main.DONE : Main.DIFFERS;
    }
}
