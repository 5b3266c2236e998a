package io.kha.internal.simulation.etcd;

import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;

/** etcd: up once its cluster has a quorum; with data of a member that was removed, or with none and nobody who knows it, it ends. */
public final class EtcdDaemon implements Daemon {
    private final EtcdClusters clusters;

    public EtcdDaemon(EtcdClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public void started(SimulatedHost host, Launch launch) {
        clusters.running().stream() // a process that starts writes its data at once
                .filter(member -> member.host() == host)
                .forEach(member -> EtcdReleases.started(host, launch, member.cluster()));
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        var settings = clusters.settings(launch);
        var member = clusters.running().stream()
                .filter(r -> r.host() == host && r.settings().equals(settings))
                .findFirst();
        return member.isPresent() && clusters.hasQuorum(member.get().cluster()) ? State.ACTIVE : State.ACTIVATING;
    }
}
