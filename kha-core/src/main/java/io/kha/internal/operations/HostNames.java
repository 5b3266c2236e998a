package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.util.Shown;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names of hosts that a caller gives. */
public final class HostNames {
    private HostNames() {}

    /**
     * Returns the names of hosts that are given by their names or addresses.
     *
     * @throws IllegalArgumentException if the cluster has no host of such a name; the message lists its hosts
     */
    public static Set<String> of(Cluster cluster, String... hosts) {
        var known = new HashMap<String, String>();
        Where.withLeaving(cluster).forEach(host -> known.put(host.address(), host.name()));
        var names = Where.withLeaving(cluster).stream().map(Host::name).toList();
        names.forEach(name -> known.put(name, name));
        var unknown = new TreeSet<>(List.of(hosts));
        unknown.removeAll(known.keySet());
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(cluster.name() + " has no host named "
                    + unknown.stream().map(Shown::quoted).collect(Collectors.joining(", ")) + "; its hosts are "
                    + String.join(", ", names));
        }
        return Stream.of(hosts).map(known::get).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the names as a set, for work that needs every master and member of etcd.
     *
     * @throws IllegalArgumentException if a name is not that of a worker, or if the worker is a member of etcd
     */
    public static Set<String> ofWorkers(Cluster cluster, String... hosts) {
        var names = of(cluster, hosts);
        for (var host : Where.withLeaving(cluster)) {
            if (names.contains(host.name())
                    && (!cluster.workers().contains(host)
                            || cluster.etcdMembers().contains(host))) {
                throw new IllegalArgumentException(
                        host
                                + " cannot be left out: only workers that are not etcd members can. If it is lost, keep it switched off, and delete it from the definition or put a clean host in its place");
            }
        }
        return names;
    }
}
