package io.kha.k8s.internal.client;

import io.kha.Cluster;
import io.kha.transport.Tunnel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A way to an apiserver: through a host to an address as seen from there. Ways through different hosts differ, even to one address. */
public final class Way {
    /** A host that opens tunnels. */
    interface Through {
        Tunnel tunnel(String address, int port) throws InterruptedException;
    }

    /** An address that an apiserver may answer at. */
    record Target(String address, int port) {}

    private final Through through;
    private final String address;
    private final int port;

    Way(Through through, String address, int port) {
        this.through = through;
        this.address = address;
        this.port = port;
    }

    /** Returns every combination of host and target. Each target is tried once before any is tried again through another host. */
    static List<Way> all(List<? extends Through> hosts, List<Target> targets) {
        var all = new ArrayList<Way>();
        for (int turn = 0; turn < hosts.size(); turn++) {
            for (int i = 0; i < targets.size(); i++) {
                var host = hosts.get((turn + i) % hosts.size());
                all.add(new Way(host, targets.get(i).address(), targets.get(i).port()));
            }
        }
        return List.copyOf(all);
    }

    /** Returns the addresses of a cluster's API: that of the kubeconfig, then those of the masters. */
    public static List<Target> targets(Server server, Cluster cluster) {
        var own = cluster.masters().stream()
                .map(master -> new Target(master.address(), cluster.kubeadm().bindPort()));
        return Stream.concat(Stream.of(new Target(server.host(), server.port())), own)
                .distinct()
                .toList();
    }

    /** Opens a tunnel, one at a time on one connection. It takes as long as the host does. */
    Tunnel open() throws InterruptedException {
        synchronized (through) {
            return through.tunnel(address, port);
        }
    }

    @Override
    public String toString() {
        return address + " port " + port;
    }
}
