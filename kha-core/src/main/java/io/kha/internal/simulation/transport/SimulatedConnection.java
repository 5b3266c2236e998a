package io.kha.internal.simulation.transport;

import io.kha.internal.simulation.faults.Faults;
import io.kha.internal.simulation.faults.PowerLost;
import io.kha.internal.simulation.host.Copies;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Batch;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A connection to a simulated host. */
public final class SimulatedConnection extends BatchingConnection {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final SimulatedHost host;
    private final Operations operations;
    private final Answers answers;
    private final int boots;
    private boolean closed;

    public SimulatedConnection(SimulatedFleet fleet, SimulatedHost host) {
        super(fleet);
        this.host = host;
        this.operations = new Operations(fleet);
        this.answers = new Answers(fleet);
        this.boots = HostParts.of(host).boots;
    }

    @Override
    void begin() {
        requireOpen();
        HostParts.of(host).login.require(host.name(), false);
        shared.traffic.begin(host.name());
    }

    @Override
    OpResult step(Batch batch, int i, Watch watch) throws InterruptedException {
        synchronized (shared.lock) {
            requireOpen();
            var op = batch.ops().get(i);
            var fault = shared.faults.at(host.name(), op, shared.traffic.next(host.name()));
            requireOpen(); // much can happen while things go wrong
            if (!(op instanceof Op.Await)) {
                requireDisk(op.describe(), op.timeout());
            }
            if (fault == null) {
                Copies.bring(host, op);
                try {
                    return fenced(batch, op);
                } catch (PowerLost _) {
                    throw lost();
                }
            }
            switch (fault.kind()) {
                case EXIT -> {
                    return logged(op, new OpResult(fault.exit(), "", fault.err()));
                }
                case UNDONE -> {
                    return logged(op, new OpResult(0, "", ""));
                }
                case DISK_FULL -> {
                    HostParts.of(host).files.full(true);
                    return fenced(batch, op);
                }
                case CRASH_AFTER -> {
                    fenced(batch, op);
                    fleet.crash(host);
                }
                case LOST_AFTER -> fenced(batch, op);
                case LOST_BEFORE, CRASH_BEFORE -> shared.flaws().torn(host, op);
                case LOST_RUNNING_ON, HALF_OPEN -> runOn(batch, i);
                case LOST_LATE -> HostParts.of(host).late.add(() -> runOn(batch, i));
                default -> {}
            }
            throw broken(fault, op.describe(), op.timeout());
        }
    }

    /** Goes on with a batch though nobody waits for its answer; a detached command goes on by itself. */
    private void runOn(Batch batch, int from) {
        for (int i = from; i < batch.ops().size(); i++) {
            var op = batch.ops().get(i);
            if (op instanceof Op.Exec exec && exec.run() != null) {
                if (!fenced(batch) && !HostParts.of(host).runs.joined(exec)) {
                    HostParts.of(host).runs.begin(exec.run(), exec.intent());
                    HostParts.of(host).detached.add(() -> detached(exec));
                }
                return;
            }
            try {
                if (!fenced(batch, op).ok()) {
                    return;
                }
            } catch (PowerLost _) {
                return;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void detached(Op.Exec exec) {
        var state = HostParts.of(host).runs.state(String.valueOf(exec.run()));
        if (state.status() == RunState.Status.RUNNING
                && state.intent().equals(exec.intent())
                && !HostParts.of(host).runs.attended(String.valueOf(exec.run()))) { // who joined it sees to its end
            try {
                operations.finish(host, exec);
            } catch (PowerLost _) {
                return; // it is not known what became of it
            }
        }
    }

    private boolean fenced(Batch batch) {
        return shared.flaws().fencing()
                && batch.epoch() != HostParts.of(host).lease.epoch();
    }

    /** Does an operation unless another writer has taken over. */
    private OpResult fenced(Batch batch, Op op) throws InterruptedException {
        if (fenced(batch)) {
            return logged(op, new OpResult(OpResult.FENCED, "", "another writer has taken over"));
        }
        shared.observer().before(host, op, batch.epoch());
        var result = op instanceof Op.Await await ? await(await) : operations.run(host, op);
        shared.changed();
        shared.observer().after(host, op, result);
        return logged(op, result);
    }

    private OpResult logged(Op op, OpResult result) {
        shared.traffic.done(host.name(), op.describe(), result.exit());
        return result;
    }

    private OpResult await(Op.Await await) throws InterruptedException {
        var deadline = fleet.clock().instant().plus(await.deadline());
        for (var last = operations.ask(host, await.condition());
                !last.ok();
                last = operations.ask(host, await.condition())) {
            if (!fleet.clock().instant().isBefore(deadline)) {
                return new OpResult(
                        137, "", "the last answer, with exit status " + last.exit() + ":\n" + last.out() + last.err());
            }
            if (shared.traffic.awaitOthers(shared.lock)) {
                requireOpen();
            } else {
                shared.elapse(await.interval());
            }
        }
        return new OpResult(0, "", "");
    }

    @Override
    Map<Read<?>, Object> read(List<Read<?>> reads) {
        synchronized (shared.lock) {
            requireOpen();
            var all = new LinkedHashMap<Read<?>, Object>();
            var fault = shared.faults.at(host.name(), Point.Kind.READS);
            requireOpen();
            if (fault != null && fault.kind() == Fault.Kind.UNANSWERED) {
                return all;
            }
            if (fault != null) {
                throw broken(fault, "the reads", PATIENCE);
            }
            for (var read : reads) {
                var answer = HostParts.of(host).login.answer(read, answers.answer(host, read));
                if (answer != null) {
                    all.put(read, answer);
                }
            }
            HostParts.of(host).late.run();
            return all;
        }
    }

    @Override
    public Lease lease(String holder, boolean breaking) {
        synchronized (shared.lock) {
            lookAtLease(holder, breaking);
            return taken(holder);
        }
    }

    @Override
    public Lease leaseAgain(String holder) {
        synchronized (shared.lock) {
            lookAtLease(holder, false);
            var last = HostParts.of(host).lease.writer();
            if (shared.flaws().leases() && !last.equals(holder)) {
                throw new TransportException(
                        Kind.HELD,
                        host.name(),
                        "another run has written to this host while it was unreachable: " + last);
            }
            return taken(holder);
        }
    }

    private void lookAtLease(String holder, boolean breaking) {
        requireOpen();
        HostParts.of(host).login.require(host.name(), true);
        requireDisk("the lease", PATIENCE);
        var fault = shared.faults.at(host.name(), Point.Kind.LEASE);
        requireOpen();
        if (fault != null) {
            throw broken(fault, "the lease", PATIENCE);
        }
        var lease = HostParts.of(host).lease;
        if (lease.held() && !breaking && !lease.holder().equals(holder)) {
            var since = Duration.between(lease.since(), fleet.clock().instant());
            throw new TransportException(
                    Kind.HELD,
                    host.name(),
                    "the lock is held by " + lease.holder() + " for " + since.toSeconds()
                            + " s; let it finish, or break its lock");
        }
    }

    private Lease taken(String holder) {
        shared.observer().leases(host, holder);
        var lease = HostParts.of(host).lease;
        var again = lease.writer().equals(holder);
        var taken = new SimulatedLease(lease.take(holder, this, fleet.clock().instant()), again);
        HostParts.of(host).late.run(); // the epoch ends what was sent before
        return taken;
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        throw new TransportException(
                Kind.REFUSED, host.name(), "a simulated host forwards nothing; ask Transport.cluster()");
    }

    @Override
    public void close() {
        shared.changing(() -> {
            closed = true;
            shared.open.remove(this);
            HostParts.of(host).lease.free(this);
        });
    }

    private void requireDisk(String at, Duration patience) {
        if (Disks.isStalled(host)) {
            close();
            shared.elapse(patience);
            throw new TransportException(Kind.TIMEOUT, host.name(), "no answer to \"" + at + "\"");
        }
    }

    private void requireOpen() {
        if (closed || !host.reachable() || HostParts.of(host).boots != boots) {
            throw lost();
        }
    }

    private TransportException broken(Fault fault, String at, Duration patience) {
        if (fault.kind() == Fault.Kind.CRASH_BEFORE) {
            fleet.crash(host);
        }
        close();
        shared.dieIfKilled();
        if (Faults.silent(fault)) {
            shared.elapse(patience);
        }
        return Faults.silent(fault)
                ? new TransportException(Kind.TIMEOUT, host.name(), "no answer to \"" + at + "\"")
                : lost();
    }

    private TransportException lost() {
        close();
        return new TransportException(Kind.UNREACHABLE, host.name(), "the connection broke");
    }

    private final class SimulatedLease implements Lease {
        private final long epoch;

        private final boolean again;

        SimulatedLease(long epoch, boolean again) {
            this.epoch = epoch;
            this.again = again;
        }

        @Override
        public boolean again() {
            return again;
        }

        @Override
        public boolean alive() {
            synchronized (shared.lock) {
                return !closed
                        && HostParts.of(host).lease.epoch() == epoch
                        && HostParts.of(host).lease.heldBy(SimulatedConnection.this);
            }
        }

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public void close() {
            shared.changing(() -> {
                if (HostParts.of(host).lease.epoch() == epoch) {
                    HostParts.of(host).lease.back(SimulatedConnection.this);
                    shared.unlocked.run();
                }
            });
        }
    }
}
