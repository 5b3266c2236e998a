package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "reset",
        description = "Resets some hosts, which the next apply joins anew, or destroys the cluster.",
        footer = {"%nExamples:", "  kha reset worker-2", "  kha reset --cluster"})
final class Reset extends ChangingCommand {
    @Mixin
    private Absent absent = new Absent();

    @Parameters(paramLabel = "HOST", description = "The hosts to reset, by name or address.")
    private List<String> hosts = new ArrayList<>();

    // Not the default, so that an empty variable in a script destroys no cluster.
    @Option(names = "--cluster", description = "Reset all hosts, and delete all data.")
    private boolean all;

    @Override
    Plan plan(Kha kha, Cluster cluster) {
        if (all != hosts.isEmpty() || (!all && absent.names().length > 0)) {
            throw new KhaException(
                    ErrorCode.INVALID_CALL,
                    "name either hosts, or --cluster for all of them; only --cluster takes --absent");
        }
        return all ? kha.resetCluster(cluster, absent.names()) : kha.resetHosts(cluster, hosts.toArray(String[]::new));
    }
}
