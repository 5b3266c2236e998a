package io.kha.fleet;

import io.kha.Cluster;
import io.kha.Kha;

/** The running parts of a simulation. */
record Testbed(Workflows workflows, WorkerPool workers, int hostsPort) {
    Object askHosts(String cluster, Messages.Verb verb, Object... arguments) {
        try (var hosts = new RemoteHosts(hostsPort, cluster)) {
            return hosts.ask(verb, arguments);
        }
    }

    Journal journal(String cluster) {
        return (Journal) askHosts(cluster, Messages.Verb.JOURNAL);
    }

    /** Asks the hosts themselves, without Temporal. */
    void requireAsDefined(Cluster cluster) {
        try (var kha = Kha.over(Definitions.login(hostsPort, cluster.name()))) {
            var plan = kha.plan(cluster);
            require(plan.isUpToDate(), "the second plan is not empty: " + plan.diff());
            kha.verify(cluster).orThrow();
        }
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }
}
