package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
        name = "check",
        description =
                "Tries the ports, protocols and MTU between the hosts, and etcd's disks. Works on bare hosts too.",
        footer = {"%nExample:", "  kha check --user ubuntu"})
final class CheckCommand extends ClusterCommand {
    @Override
    boolean needsCluster() {
        return false;
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        var report = kha.checkHosts(cluster);
        result(
                report,
                () -> document(
                        Map.of("healthy", report.healthy(), "checks", report.checks(), "findings", report.findings())));
        return report.healthy() ? Main.DONE : Main.DIFFERS;
    }
}
