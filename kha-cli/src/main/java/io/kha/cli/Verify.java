package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "verify",
        description = "Checks the cluster, and says how many failures it can take.",
        footer = {"%nExample:", "  kha verify --json"})
final class Verify extends ClusterCommand {
    @Option(
            names = "--deep",
            description =
                    "Also start a pod on each node, try the network, a Service, DNS, logs and exec, and delete the pods.")
    private boolean deep;

    @Override
    boolean onlyInspects() {
        return true;
    }

    @Override
    int run(Kha kha, Cluster cluster) {
        return reported(
                deep ? Interruption.cleansUp(terminal().err(), () -> kha.verifyDeeply(cluster)) : kha.verify(cluster));
    }
}
