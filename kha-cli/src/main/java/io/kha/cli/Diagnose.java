package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "diagnose",
        description = "Writes a support archive with status, findings and logs, without secrets.",
        footer = {"%nExample:", "  kha diagnose ticket.zip"})
final class Diagnose extends ClusterCommand {
    @Parameters(paramLabel = "ZIP", description = "The file to write.")
    private Path target = Path.of("");

    @Override
    int run(Kha kha, Cluster cluster) {
        var diagnosis = kha.diagnose(cluster, target);
        var document = diagnosis.toMap();
        document.put("file", target.toString()); // as it was typed
        result(diagnosis, document);
        return Main.DONE;
    }
}
