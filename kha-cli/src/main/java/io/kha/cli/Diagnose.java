package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "diagnose",
        description = "Writes an archive for a ticket: status, findings and logs, without secrets.",
        footer = {"%nExample:", "  kha diagnose ticket.zip"})
final class Diagnose extends ClusterCommand {
    @Parameters(paramLabel = "ZIP", description = "The file to write.")
    private Path target = Path.of("");

    @Override
    int run(Kha kha, Cluster cluster) {
        var diagnosis = kha.diagnose(cluster, target);
        result(
                diagnosis,
                () -> document(Map.of(
                        "file",
                        target.toString(),
                        "missing",
                        diagnosis.missing(),
                        "findings",
                        diagnosis.report().findings())));
        return Main.DONE;
    }
}
