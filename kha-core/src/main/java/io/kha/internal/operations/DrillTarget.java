package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Report;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.HostLocks;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.recipe.endpoint.VipPart;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.StatusPart;
import io.kha.step.Check;
import io.kha.step.Fleet;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import io.kha.transport.TransportException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A cluster as a drill uses it: its state, operations on its hosts under their locks, and connections to its API. */
public record DrillTarget(
        Engine engine, Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts)
        implements AutoCloseable {
    /** All findings of now. */
    public Report verify() throws InterruptedException {
        return Verification.of(engine, cluster, inventory, checks, parts);
    }

    /** The whole status, with the health that {@link #verify} finds. */
    public ClusterStatus status() throws InterruptedException {
        return engine.examine(
                        cluster, inventory, checks, parts, found -> Verification.explained(found, cluster, checks))
                .status();
    }

    /** For a wait: without the check that lists all pods, whose ports a drill does not change. */
    public Report verifyAgain() throws InterruptedException {
        var light = checks.stream().filter(check -> !check.id().equals(ServedPorts.CHECK));
        return Verification.of(engine, cluster, inventory, light.toList(), parts);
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
        var hosts = new LinkedHashSet<>(cluster.masters());
        hosts.addAll(cluster.etcdMembers());
        locks().lock(hosts);
    }

    /**
     * Carries out operations on a host, which stays locked until {@link #close()}.
     *
     * @throws io.kha.KhaException if the host does not answer, another writer has locked it, or an operation fails
     */
    public void execute(Host host, Op... ops) throws InterruptedException {
        locks().execute(host, ops);
    }

    private HostLocks locks() {
        return new HostLocks(engine.connections(), cluster);
    }

    /** Whether the hosts are simulated. Then time passes only by {@link #pause}, and nothing may happen on other threads. */
    public boolean simulated() {
        return !engine.connections().needsTunnels();
    }

    /**
     * Opens connections to the API that belong to the caller, through a host.
     *
     * @param count how many, each for one thread
     */
    public List<Connection> toApi(Host through, int count) throws InterruptedException {
        var opened = new ArrayList<Connection>();
        if (simulated()) {
            engine.connections().simulatedApi(cluster).ifPresent(opened::add);
            return opened;
        }
        var provider = engine.api().orElse(null);
        var config = new Credentials(engine, cluster).kubeconfig();
        if (provider == null || config.isEmpty()) {
            var code = provider == null ? ErrorCode.MISSING_DEPENDENCY : ErrorCode.API_UNAVAILABLE;
            throw code.exception("no connection to the Kubernetes API of " + cluster.name()
                    + (provider == null ? ": add the module kha-k8s" : ": no master that answers has a kubeconfig"));
        }
        var host = engine.connections().separate(through);
        opened.add(host);
        for (int i = 0; i < count; i++) {
            opened.addFirst(provider.connect(cluster, config.get(), List.of(host)));
        }
        return opened;
    }

    public Instant now() {
        return engine.source().now();
    }

    /** Lets time pass. */
    public void pause(Duration time) throws InterruptedException {
        engine.connections().pause(time);
    }

    /** Unlocks the hosts. */
    @Override
    public void close() {
        locks().release();
    }
}
