package io.kha.testing;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ServiceProxy;

/**
 * A cloud provider, no kube-proxy and hosts of two architectures, for trials and walks. They have seeds of their own, so that all others
 * keep their meaning.
 */
final class InACloud {
    static final long FIRST_SEED = 48_000_000;

    private InACloud() {}

    static boolean isFor(long seed) {
        return seed >= FIRST_SEED && seed < FIRST_SEED + 1_000_000;
    }

    /** For the hosts of {@link Trial}, which are named after their addresses. */
    static void define(Cluster.Builder cluster) {
        var cloud = CloudProvider.external();
        for (int last : new int[] {1, 2, 3, 11, 12}) {
            cloud = cloud.providerId("ip-10-0-0-" + last, "simulated://" + last);
        }
        cluster.cloudProvider(cloud).network(Cni.none("10.244.0.0/16")).serviceProxy(ServiceProxy.none());
    }

    static void mixArchitectures(SimulatedFleet fleet) {
        for (int i = 0; i < fleet.hosts().size(); i += 2) {
            fleet.hosts().get(i).machine("aarch64");
        }
    }

    /** The user's network is on the hosts already. */
    static SimulatedFleet give(SimulatedFleet fleet) {
        mixArchitectures(fleet);
        fleet.hosts().forEach(host -> host.write("/etc/cni/net.d/05-cilium.conflist", "{}\n"));
        return fleet;
    }
}
