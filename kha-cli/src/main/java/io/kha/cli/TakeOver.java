package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "take-over",
        description = "Breaks the lock of another kha run, which then fails at its next write.",
        footer = {"%nExample:", "  kha take-over"})
final class TakeOver extends ClusterCommand {
    @Mixin
    private Approval approval = new Approval();

    @Override
    int run(Kha kha, Cluster cluster) throws IOException {
        people().println("Any other run on the hosts of " + cluster.name() + " will fail at its next write.");
        approval.require(terminal(), cluster.name());
        kha.takeOver(cluster);
        result("No other run holds a lock on the hosts now.", Map.of("outcome", "taken-over"));
        next("see what the other run left unfinished", "status");
        return Main.DONE;
    }
}
