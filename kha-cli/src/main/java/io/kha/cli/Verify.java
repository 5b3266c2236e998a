package io.kha.cli;

import io.kha.Cluster;
import io.kha.Kha;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "verify",
        description = "Checks the cluster's health, and how many failures it tolerates.",
        footer = {"%nExample:", "  kha verify --json"})
final class Verify extends ClusterCommand {
    @Option(
            names = "--deep",
            description =
                    "Also test the pod network, a Service, DNS, logs and exec, with a temporary pod on each node.")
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
