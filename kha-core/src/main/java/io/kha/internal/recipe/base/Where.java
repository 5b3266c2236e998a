package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Selects the hosts on which a step runs. */
public final class Where {
    private Where() {}

    /** The masters, then the workers. */
    public static List<Host> nodes(Cluster cluster) {
        return Lists.concat(cluster.masters(), cluster.workers());
    }

    /** Whether a host is among the {@link #nodes}. */
    public static boolean isNode(Cluster cluster, Host host) {
        return cluster.masters().contains(host) || cluster.workers().contains(host);
    }

    /** The nodes that are there for ordinary pods, whatever taints their pools have. */
    public static List<Host> takingPods(Cluster cluster) {
        return cluster.mastersRunPods() ? nodes(cluster) : cluster.workers();
    }

    /** The masters, then the members of etcd that are no masters. */
    public static List<Host> mastersAndEtcd(Cluster cluster) {
        return Lists.concat(cluster.masters(), cluster.etcdMembers()).stream()
                .distinct()
                .toList();
    }

    /** The hosts of a cluster and those that leave it. */
    public static List<Host> withLeaving(Cluster cluster) {
        return Lists.concat(cluster.hosts(), cluster.leaving());
    }

    public static Function<Cluster, List<Host>> when(
            Predicate<Cluster> condition, Function<Cluster, List<Host>> hosts) {
        return cluster -> condition.test(cluster) ? hosts.apply(cluster) : List.of();
    }

    /** Selects hosts only in a cluster of kubeadm. */
    public static Function<Cluster, List<Host>> kubeadm(Function<Cluster, List<Host>> hosts) {
        return Where.when(cluster -> cluster.binaries().isEmpty(), hosts);
    }

    /** Selects hosts only if etcd is stacked. */
    public static Function<Cluster, List<Host>> stacked(Function<Cluster, List<Host>> hosts) {
        return Where.when(cluster -> cluster.etcd().isStacked(), hosts);
    }

    /** Selects hosts unless etcd is stacked. */
    public static Function<Cluster, List<Host>> unlessStacked(Function<Cluster, List<Host>> hosts) {
        return Where.when(cluster -> !cluster.etcd().isStacked(), hosts);
    }

    /** Selects hosts only if kha does not run etcd. */
    public static Function<Cluster, List<Host>> existingEtcd(Function<Cluster, List<Host>> hosts) {
        return Where.when(cluster -> cluster.etcd().existing().isPresent(), hosts);
    }

    /** Selects hosts only in the layouts that kha can adopt. */
    public static Function<Cluster, List<Host>> adoptable(Function<Cluster, List<Host>> hosts) {
        return Where.when(
                cluster ->
                        cluster.etcd().isStacked() || cluster.etcd().existing().isPresent(),
                hosts);
    }

    /** Selects hosts only if kha or kubeadm runs etcd. */
    public static Function<Cluster, List<Host>> ownEtcd(Function<Cluster, List<Host>> hosts) {
        return Where.when(cluster -> cluster.etcd().existing().isEmpty(), hosts);
    }

    /** Selects hosts only while some host leaves. */
    public static Function<Cluster, List<Host>> whileLeaving(Function<Cluster, List<Host>> hosts) {
        return cluster -> cluster.leaving().isEmpty() ? List.of() : hosts.apply(cluster);
    }

    /** The hosts that need a container runtime. */
    public static List<Host> runtimes(Cluster cluster) {
        return Runtimes.runsEtcd(cluster) ? cluster.hosts() : nodes(cluster);
    }
}
