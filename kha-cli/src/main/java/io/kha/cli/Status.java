package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = "Shows nodes, leaders, etcd and certificates.",
        footer = {
            "%nExample:",
            "  kha status --json",
            "%nExits with 0 whatever it finds. kha verify tells whether the cluster is healthy."
        })
final class Status extends ClusterCommand {
    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        var status = kha.status(cluster);
        result(status, status);
        return Main.DONE;
    }
}
