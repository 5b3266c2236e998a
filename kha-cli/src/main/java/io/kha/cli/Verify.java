package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        description = "Checks that the cluster works as defined and is highly available.",
        footer = {"%nExample:", "  kha verify --json"})
final class Verify extends ClusterCommand {
    @Override
    int run(Kha kha, Cluster cluster) {
        var report = kha.verify(cluster);
        result(
                report,
                () -> document(
                        Map.of("healthy", report.healthy(), "checks", report.checks(), "findings", report.findings())));
        return report.healthy() ? Main.DONE : Main.DIFFERS;
    }
}
