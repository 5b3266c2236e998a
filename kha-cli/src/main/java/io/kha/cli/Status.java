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
        switch (status.health().state()) {
            case DOWN -> next("find out why the API is down, and what to do", "verify");
            case UNKNOWN, DEGRADED -> next("find the cause, and what to do", "verify");
            case DIFFERS -> next("see what differs from the definition", "plan");
            case HEALTHY -> {}
        }
        return Main.DONE;
    }
}
