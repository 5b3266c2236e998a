package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import picocli.CommandLine.Command;

@Command(
        name = "check",
        description =
                "Tries the ports, protocols and MTU between the hosts, and etcd's disks. Works on bare hosts too.",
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
        return reported(Interruption.cleansUp(terminal().err(), () -> kha.checkHosts(cluster)));
    }
}
