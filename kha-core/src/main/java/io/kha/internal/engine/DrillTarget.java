package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Report;
import io.kha.internal.recipe.VipPart;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Inventory;
import io.kha.step.Source;
import io.kha.step.StatusPart;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cluster as a drill uses it: its state, operations on its hosts under their locks, and connections to its API. */
public final class DrillTarget implements AutoCloseable {
    private final Engine engine;
    private final Connections connections;
    private final Source source;
    private final Cluster cluster;
    private final Inventory inventory;
    private final List<Check> checks;
    private final List<StatusPart> parts;

    @Nullable
    private final ClusterApi api;

    DrillTarget(
            Engine engine,
            Connections connections,
            Source source,
            @Nullable ClusterApi api,
            Cluster cluster,
            Inventory inventory,
            List<Check> checks,
            List<StatusPart> parts) {
        this.engine = engine;
        this.connections = connections;
        this.source = source;
        this.api = api;
        this.cluster = cluster;
        this.inventory = inventory;
        this.checks = checks;
        this.parts = parts;
    }

    public Cluster cluster() {
        return cluster;
    }

    /** All findings of now. */
    public Report verify() throws InterruptedException {
        return engine.verify(cluster, inventory, checks, List.of());
    }

    /**
     * Who leads now.
     *
     * @param api whether to ask the API too, which takes longer while a part of the control plane is stopped
     * @param off hosts that cannot answer
     */
    public ClusterStatus leaders(boolean api, Set<Host> off) throws InterruptedException {
        var finding = parts.stream()
                .filter(StatusPart::findsLeaders)
                .filter(part -> api || !part.hosts(cluster).contains(Fleet.API))
                .toList();
        return engine.status(cluster, inventory, finding, off);
    }

    /** Who has the VIP now. Nothing else is asked, because the time until an answer is part of what a drill measures. */
    public ClusterStatus vip(Set<Host> off) throws InterruptedException {
        return engine.status(cluster, inventory, List.of(new VipPart()), off);
    }

    /**
     * Locks all masters and etcd members, so that nobody else stops one of them meanwhile.
     *
     * @throws TransportException if another writer has locked a host, or a host does not answer
     */
    public void lock() throws InterruptedException {
        var failures = new ArrayList<TransportException>();
        connections.tasks().begin();
        var hosts = new LinkedHashSet<>(cluster.masters());
        hosts.addAll(cluster.etcdMembers());
        for (var host : hosts) {
            connections.tasks().submit(host, connections.epochRetaken(host), (epoch, trouble) -> {
                if (trouble != null) {
                    failures.add(trouble);
                }
            });
        }
        finish(failures);
    }

    /**
     * Carries out operations on a host, which stays locked until {@link #close()}.
     *
     * @throws TransportException if the host does not answer, another writer has locked it, or an operation fails
     */
    public void execute(Host host, Op... ops) throws InterruptedException {
        var failures = new ArrayList<TransportException>();
        connections.tasks().begin();
        var epoch = connections.epochRetaken(host);
        connections
                .tasks()
                .submit(
                        host,
                        () -> connections.execute(host, new Batch(List.of(ops), List.of(), epoch.run()), Watch.NONE),
                        (reply, trouble) -> {
                            if (trouble != null) {
                                failures.add(trouble);
                            } else if (reply != null) {
                                reply.results().stream()
                                        .filter(result -> !result.ok())
                                        .forEach(result -> failures.add(failure(host, result)));
                            }
                        });
        finish(failures);
    }

    /** Waits until all hosts have answered, then throws the first failure. */
    private void finish(List<TransportException> failures) throws InterruptedException {
        connections.tasks().drain();
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private static TransportException failure(Host host, OpResult result) {
        return new TransportException(
                TransportException.Kind.PROTOCOL, host.name(), (result.err() + " " + result.out()).strip());
    }

    /** Whether the hosts are simulated. Then time passes only by {@link #pause}, and nothing may happen on other threads. */
    public boolean simulated() {
        return !connections.needsTunnels();
    }

    /**
     * Opens connections to the API that belong to the caller, through a host.
     *
     * @param count how many, each for one thread
     */
    public List<Connection> toApi(Host through, int count) throws InterruptedException {
        var opened = new ArrayList<Connection>();
        if (simulated()) {
            connections.simulatedApi(cluster).ifPresent(opened::add);
            return opened;
        }
        var provider = api;
        var config = engine.kubeconfig(cluster);
        if (provider == null || config.isEmpty()) {
            throw new KhaException("no connection to the Kubernetes API of " + cluster.name()
                    + (provider == null ? ": add the module kha-k8s" : ": no master that answers has a kubeconfig"));
        }
        var host = connections.separate(through);
        opened.add(host);
        for (int i = 0; i < count; i++) {
            opened.add(0, provider.connect(cluster, config.get(), List.of(host)));
        }
        return opened;
    }

    public Instant now() {
        return source.now();
    }

    /** Lets time pass. */
    public void pause(Duration time) throws InterruptedException {
        connections.pause(time);
    }

    /** Unlocks the hosts. */
    @Override
    public void close() {
        connections.release();
    }
}
