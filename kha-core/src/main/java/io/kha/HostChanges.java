package io.kha;

import io.kha.internal.model.HostMoves;
import io.kha.internal.model.MutableDraft;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The calls of a {@link Cluster.Builder} that change single hosts and keep all others: {@code cluster.with(c -> c.retire("worker-2"))}.
 * They find a host by its name or address among those that the builder has so far, also in pools. An unknown host or pool is an
 * {@link IllegalArgumentException} that lists the known ones, and changes nothing.
 */
public sealed interface HostChanges permits Cluster.Builder {
    /** Adds masters by their addresses or DNS names, after which they are named. */
    default Cluster.Builder addMasters(String... addresses) {
        return addMasters(Hosts.of(addresses));
    }

    /** Adds masters. */
    default Cluster.Builder addMasters(Host... hosts) {
        return addMasters(Given.list("masters", hosts));
    }

    /** Adds masters. */
    default Cluster.Builder addMasters(Collection<Host> hosts) {
        return change(v -> v.masters = Lists.concat(v.masters, Given.list("masters", hosts)));
    }

    /** Adds workers by their addresses or DNS names, after which they are named. */
    default Cluster.Builder addWorkers(String... addresses) {
        return addWorkers(Hosts.of(addresses));
    }

    /** Adds workers. */
    default Cluster.Builder addWorkers(Host... hosts) {
        return addWorkers(Given.list("workers", hosts));
    }

    /** Adds workers. */
    default Cluster.Builder addWorkers(Collection<Host> hosts) {
        return change(v -> v.workers = Lists.concat(v.workers, Given.list("workers", hosts)));
    }

    /** Adds hosts to a pool. The name or address of a master or worker stands for that host; any other is a new worker. */
    default Cluster.Builder addToPool(String pool, String... hosts) {
        return addToPool(pool, Hosts.of(hosts).toArray(Host[]::new));
    }

    /** Adds hosts to a pool. Those that are not among the masters or workers are new workers. */
    default Cluster.Builder addToPool(String pool, Host... hosts) {
        return change(v -> new HostMoves(v).addToPool(Given.word("pool", pool), Given.list("hosts", hosts)));
    }

    /**
     * Moves hosts to {@link Cluster#leaving()}, so that an apply removes them from the cluster and <b>wipes them</b>. Each keeps its name,
     * its address and its SSH settings, including those from its pool. It is no longer a master, a worker, a member of etcd, in a pool or out
     * for repair. A host that is already leaving stays so.
     */
    default Cluster.Builder retire(String... hosts) {
        return change(v -> new HostMoves(v).retire(Given.list("hosts", hosts)));
    }

    /**
     * {@linkplain #retire Retires} a host, and gives its roles and its pool to a new one. SSH settings of the old host alone are not passed on.
     *
     * @throws IllegalArgumentException also if the replacement has the old host's name or address
     */
    default Cluster.Builder replace(String host, Host replacement) {
        Objects.requireNonNull(replacement, "replacement");
        return change(v -> new HostMoves(v).replace(Given.word("host", host), replacement));
    }

    /** Adds hosts to those that are {@linkplain Cluster.Builder#outForRepair out for repair}. */
    default Cluster.Builder takeOutForRepair(String... hosts) {
        return change(v -> new HostMoves(v).takeOutForRepair(Given.list("hosts", hosts)));
    }

    /** Ends the repair of hosts, so that an apply brings them up to date and uncordons them. A host that is not out stays as it is. */
    default Cluster.Builder bringBack(String... hosts) {
        return change(v -> new HostMoves(v).bringBack(Given.list("hosts", hosts)));
    }

    /** Deletes hosts from {@link Cluster#leaving()}, with their SSH settings and provider ids. Call it once an apply has removed them. */
    default Cluster.Builder forget(String... hosts) {
        return change(v -> {
            var names = new HostMoves(v).forget(Given.list("hosts", hosts));
            v.cloudProvider = v.cloudProvider == null ? null : v.cloudProvider.withoutIds(names);
        });
    }

    private Cluster.Builder change(Consumer<MutableDraft> change) {
        return Given.changed((Cluster.Builder) this, builder -> change.accept(builder.values));
    }
}
