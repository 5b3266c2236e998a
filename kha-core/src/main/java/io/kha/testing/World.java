package io.kha.testing;

/** State between hosts. Guarded by the fleet's lock. */
final class World {
    final ProgramHosts hosts;
    final EtcdClusters etcd;
    final Vips vips;
    final ApiServers apis;

    World(SimulatedFleet fleet, Changes changes) {
        hosts = new ProgramHosts(fleet, changes);
        etcd = new EtcdClusters(fleet, changes);
        vips = new Vips(fleet);
        apis = new ApiServers(fleet, etcd, vips, changes);
    }
}
