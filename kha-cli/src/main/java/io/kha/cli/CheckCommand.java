package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import picocli.CommandLine.Command;

@Command(
        name = "check",
        description = "Runs preflight checks of ports, protocols, MTU and etcd disks. Needs no cluster yet.",
        footer = {"%nExample:", "  kha check --user ubuntu"})
final class CheckCommand extends ClusterCommand {
    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    boolean needsCluster() {
        return false;
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        int exit = reported(Interruption.cleansUp(terminal().err(), () -> kha.checkHosts(cluster)));
        if (exit == Main.DONE) {
            next("see what kha would change on the hosts", "plan");
        }
        return exit;
    }
}
