package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.handover.Handover;
import io.kha.internal.model.SameCluster;
import io.kha.internal.util.FailLate;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Connects to hosts, executes batches and keeps leases. Blocking work runs as {@link Tasks}. */
public final class Connections implements AutoCloseable {

    private final Transport transport;
    private final int parallelism;
    private final String holder;
    private final Tasks tasks;
    private final CallLog log;
    private final Map<Host, Connection> connections = new ConcurrentHashMap<>();
    private final Map<Host, Lease> leases = new ConcurrentHashMap<>();
    private final AtomicInteger executions = new AtomicInteger();
    private final Set<Host> held = ConcurrentHashMap.newKeySet();
    private volatile int released;
    private volatile boolean closed;
    private volatile @Nullable Cluster cluster;
    private volatile @Nullable Handover handover;
    private volatile @Nullable RollCall rollCall;

    private volatile ApiAccess.@Nullable Opened api;

    public Connections(Transport transport, Executor executor, int parallelism, String holder, CallLog log) {
        this.log = log;
        this.transport = transport;
        this.parallelism = parallelism;
        this.holder = holder;
        this.tasks = new Tasks(executor, parallelism);
    }

    /** How many hosts are worked on at once. */
    public int parallelism() {
        return parallelism;
    }

    /** The running work and its results. */
    Tasks tasks() {
        return tasks;
    }

    /** Executes a batch on a host, connecting first where there is no connection. A connection that broke is dropped. */
    Reply execute(Host host, Batch batch, Watch watch) throws TransportException, InterruptedException {
        var reply = execute(host, connection(host), batch, watch, executions);
        Optional.ofNullable(rollCall)
                .ifPresent(it -> it.answered(host)); // perhaps on the connection of an earlier call
        return reply;
    }

    Connection connection(Host host) throws TransportException, InterruptedException {
        var connection = connections.get(host);
        if (connection == null) {
            connection = keep(host, separate(host));
        }
        return connection;
    }

    /** Keeps a connection for later use, unless this object was closed meanwhile. */
    private Connection keep(Host host, Connection connection) throws TransportException {
        connections.put(host, connection);
        if (closed) {
            drop(host);
            throw new TransportException(
                    TransportException.Kind.TIMEOUT,
                    host.name(),
                    "the Kha instance was closed while connecting to the host");
        }
        return connection;
    }

    /**
     * Returns the work of executing a batch on a cluster's API. The work belongs to the current run. Every request that changes something
     * requires the locks of most masters.
     */
    Tasks.Work<Reply> onApi(ApiAccess access, Tasks.Work<Batch> work, Watch watch) {
        var mine = released;
        return () -> {
            var batch = work.run();
            var writes = batch.ops().stream().anyMatch(Op::changes);
            var connection = api(access, writes);
            requireUnderWay(Fleet.API, mine);
            if (writes && !leases.containsKey(Fleet.API)) {
                leases.put(Fleet.API, connection.lease(holder, false));
            }
            var guarded = new GuardedWatch(batch.ops(), watch, () -> mine != released, () -> {
                requireUnderWay(Fleet.API, mine);
                Leases.requireMajority(access.cluster().masters(), leases);
            });
            return execute(Fleet.API, connection, batch, guarded, new AtomicInteger());
        };
    }

    /**
     * Returns the connection to a cluster's API. Drops a connection to another cluster, or with a kubeconfig that no longer exists. For
     * writes, also drops a connection through a master that this run has not locked, because a takeover would not end it.
     */
    private Connection api(ApiAccess access, boolean writes) throws TransportException, InterruptedException {
        var before = api;
        if (before == null
                || !before.openedBy(access)
                || before.isCutOff(connections)
                || writes && !leases.keySet().containsAll(before.hosts().keySet())) {
            drop(Fleet.API);
        }
        var connection = connections.get(Fleet.API);
        if (connection == null) {
            var through = new LinkedHashMap<Host, Connection>();
            access.cluster().masters().stream()
                    .filter(host -> !writes || leases.containsKey(host))
                    .forEach(host -> Optional.ofNullable(connections.get(host)).ifPresent(c -> through.put(host, c)));
            var opened = access.open(transport, through, () -> rollCall);
            api = opened;
            connection = keep(Fleet.API, opened.connection());
        }
        return connection;
    }

    /** Fails if the run that asked for this work has ended. Its leases were already released. */
    private void requireUnderWay(Host host, int mine) throws TransportException {
        if (mine != released) {
            giveBack(host);
            throw new TransportException(
                    TransportException.Kind.TIMEOUT, host.name(), "the run that needed this connection has finished");
        }
    }

    private Reply execute(Host host, Connection connection, Batch batch, Watch watch, AtomicInteger counter)
            throws TransportException, InterruptedException {
        counter.incrementAndGet();
        try {
            return log.executed(host, batch, watch, () -> connection.execute(WithoutNotes.of(batch), watch));
        } catch (InterruptedException | RuntimeException e) {
            drop(host); // whatever it was, nobody knows what comes next on this connection
            throw e;
        }
    }

    /** Returns the work of locking a host, which results in the lease's epoch. The work belongs to the current run. */
    Tasks.Work<Long> epoch(Host host) {
        return new Tasks.Named<>("the lock", lease(host, false));
    }

    /** Like {@link #epoch}, but takes the lock from another writer that still holds it. */
    Tasks.Work<Long> takenOver(Host host) {
        return lease(host, true);
    }

    private Tasks.Work<Long> lease(Host host, boolean breaking) {
        var mine = released;
        return () -> {
            var lease = leases.get(host);
            if (lease == null) {
                lease = take(host, breaking, connected(host));
                leases.put(host, lease);
                requireUnderWay(host, mine);
                requireUndisturbed(host, lease);
            }
            return lease.epoch();
        };
    }

    /** Locks a host. A connection from an earlier call may be dead; then this tries once more with a new one. */
    private Lease take(Host host, boolean breaking, boolean again) throws TransportException, InterruptedException {
        executions.incrementAndGet();
        var connection = connection(host);
        try {
            return held.contains(host) && !breaking
                    ? connection.leaseAgain(holder)
                    : connection.lease(holder, breaking);
        } catch (InterruptedException | RuntimeException e) {
            if (e instanceof TransportException t && Leases.isHeld(t)) {
                throw e;
            }
            drop(host);
            if (again && e instanceof TransportException) {
                return take(host, breaking, false);
            }
            throw e;
        }
    }

    /** Fails if another run has held the lock since this run lost it: everything read before may be outdated. */
    private void requireUndisturbed(Host host, Lease lease) throws TransportException {
        if (!held.add(host) && !lease.again()) {
            giveBack(host);
            throw new TransportException(
                    TransportException.Kind.HELD,
                    host.name(),
                    "another run has written to this host while it was unreachable");
        }
    }

    private void giveBack(Host host) {
        var lease = leases.remove(host);
        if (lease != null) {
            lease.close();
        }
    }

    /** Forgets a connection that broke, and its lease. */
    void drop(Host host) {
        forget(host).run();
    }

    /** Returns what closes the host's lease and then its connection. */
    private Runnable forget(Host host) {
        var lease = leases.remove(host);
        var connection = connections.remove(host);
        if (host.equals(Fleet.API)) {
            api = null;
        }
        return () -> {
            Optional.ofNullable(lease).ifPresent(Lease::close);
            Optional.ofNullable(connection).ifPresent(Connection::close);
        };
    }

    /** Ends all waits by a {@link CancelledException} once the condition holds. */
    public void cancelWhen(BooleanSupplier condition) {
        tasks.cancelWhen(condition);
    }

    /** Whether the API is reached through hosts: the transport does not answer for it itself. */
    public boolean needsTunnels() {
        var own = transport.cluster();
        own.ifPresent(Connection::close);
        return own.isEmpty();
    }

    /** The API of simulated hosts; empty for real ones. */
    public Optional<Connection> simulatedApi(Cluster cluster) {
        return transport.cluster(cluster);
    }

    /** Opens a connection to a host that belongs to the caller. */
    public Connection separate(Host host) throws TransportException, InterruptedException {
        var its = cluster;
        var roll = rollCall;
        Tasks.Work<Connection> connect = () ->
                log.timed(host, "connect", () -> its == null ? transport.connect(host) : transport.connect(host, its));
        return roll == null ? connect.run() : roll.connect(host, connect);
    }

    /** Sets who knows the dead hosts of the running call; nobody in a call that waits for them. */
    void heed(@Nullable RollCall rollCall) {
        this.rollCall = rollCall;
    }

    /** Sets the cluster whose hosts are connected to from now on, and closes the connections of any other. */
    void use(Cluster cluster) throws InterruptedException {
        var before = this.cluster;
        if (before != null && !SameCluster.is(before, cluster)) {
            tasks.begin();
            FailLate.of(connections.keySet(), this::drop);
            tasks.drain(); // work of an interrupted call may still connect
            FailLate.of(connections.keySet(), this::drop);
        }
        this.cluster = cluster;
        log.use(cluster);
    }

    /** Lets the hosts hand files on until {@link #release()}, which ends their servers. */
    void use(Handover handover) {
        this.handover = handover;
    }

    Optional<Handover> handover() {
        return Optional.ofNullable(handover);
    }

    /** Lets time pass, for the hosts too. */
    public void pause(Duration time) throws InterruptedException {
        transport.pause(time);
    }

    /** Runs {@code then} on the deciding thread after a pause in the work on a host. */
    void afterPause(Host host, Duration time, Runnable then) {
        Tasks.Work<Host> pause = () -> {
            pause(time);
            return host;
        };
        tasks.submit(new Task(host, true, ""), pause, (_, _) -> then.run());
    }

    /** Whether there is a connection. */
    boolean connected(Host host) {
        return connections.containsKey(host);
    }

    /** A host whose lock has just broken, or the API if it has lost its tunnels. Thread-safe. */
    Optional<Host> broken() {
        var cutOff = Optional.ofNullable(api).filter(it -> it.isCutOff(connections));
        return Leases.firstBroken(leases).or(() -> cutOff.map(_ -> Fleet.API));
    }

    /** Returns the work of locking a host again after its lock was lost. Fails if another run has held the lock since. */
    Tasks.Work<Long> epochRetaken(Host host) {
        var again = lease(host, false);
        return new Tasks.Named<>("a connection and the lock", () -> {
            var lease = leases.get(host);
            if (lease != null && !lease.alive()) {
                drop(host);
            }
            return again.run();
        });
    }

    /** Whether this run has locked a host and no longer holds the lock. */
    boolean lockLost(Host host) {
        var lease = leases.get(host);
        return held.contains(host) && (lease == null || !lease.alive());
    }

    /** The number of hosts that this run has locked. */
    int leases() {
        return leases.size();
    }

    /** Whether this run has locked a host. */
    boolean leased(Host host) {
        return leases.containsKey(host);
    }

    /**
     * Ends the current run. Its results are ignored from now on, and its requests to the API are aborted. Then releases all locks, in
     * parallel, or one after the other if the executor refuses work. A lock that is being taken is released as soon as it is there.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // readers ask only whether it has changed
    void release() {
        released++;
        handover = null;
        tasks.begin();
        held.clear();
        try {
            if (tasks.isAborted()) {
                return;
            }
            if (tasks.busy(Fleet.API)) {
                drop(Fleet.API); // while the masters are still locked
            }
            for (var host : List.copyOf(leases.keySet())) {
                tasks.submit(
                        host,
                        () -> {
                            giveBack(host);
                            return host;
                        },
                        (_, _) -> {});
            }
            tasks.drain();
        } catch (CancelledException _) {
            // the run has its outcome already
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException _) {
            tasks.begin(); // nobody would do what waits
        } finally {
            if (tasks.isAborted()) {
                tasks.hangUp(forget(Fleet.API), connections.keySet().stream().map(this::forget));
            }
            FailLate.of(leases.keySet(), this::giveBack); // what was not given back by others
        }
    }

    /** The number of remote executions so far, on hosts. */
    int executions() {
        return executions.get();
    }

    @Override
    public void close() {
        closed = true; // what connects now does so for nobody
        try {
            release();
        } finally {
            FailLate.of(connections.keySet(), this::drop);
        }
    }
}
