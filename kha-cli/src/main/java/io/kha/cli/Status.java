package io.kha.cli;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.Kha;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = "Shows nodes, leaders, etcd and certificates.",
        footer = {
            "%nExample:",
            "  kha status --json",
            "%nExits with 2 unless the cluster is healthy. kha verify tells why it is not."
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
        return status.health().state() == Health.State.HEALTHY ? Main.DONE : Main.DIFFERS;
    }
}
