package io.kha.internal.simulation.host;

import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.base.CheapKeys;
import io.kha.internal.simulation.base.ClientCertificates;
import io.kha.internal.simulation.base.VirtualClock;
import io.kha.internal.simulation.faults.Faults;
import io.kha.internal.simulation.faults.Flaws;
import io.kha.internal.simulation.faults.Observer;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.faults.PowerLost;
import io.kha.internal.simulation.faults.Traffic;
import io.kha.testing.Fault;
import io.kha.testing.Killed;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What the hosts of a simulated fleet share. Guarded by its {@link #lock}. */
public final class FleetParts {
    private static final VarHandle PARTS = field(SimulatedFleet.class, FleetParts.class);

    public final Object lock = new Object();
    public final FleetPrograms programs = new FleetPrograms();
    public final Repository repository = new Repository();
    public final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-15T08:00:00Z"));
    public final Faults faults = new Faults();
    public final Changes changes = new Changes();
    public final Traffic traffic = new Traffic();
    public final Restarts restarts = new Restarts();
    public final CheapKeys keys = new CheapKeys();
    final ClientCertificates clients = new ClientCertificates(keys, clock);
    public final Map<String, SimulatedHost> named = new LinkedHashMap<>();
    public final ProgramHosts hosts;
    /** The name of the one that every host has beside {@code lo}. */
    public final String networkInterface;
    /** The open connections, each with its host. */
    public final Map<Connection, SimulatedHost> open = new LinkedHashMap<>();
    /** State between hosts that later packages define, such as etcd's clusters: one object of each class. */
    public final List<Object> services = new ArrayList<>();

    /** Runs when a writer has given back the lease of a host. */
    public Runnable unlocked = () -> {};

    private final Supplier<Killed> death;
    private Observer observer = Observer.NONE;
    private Flaws flaws = Flaws.NONE;

    public FleetParts(SimulatedFleet fleet, String networkInterface, Supplier<Killed> death) {
        this.hosts = new ProgramHosts(fleet, changes);
        this.networkInterface = networkInterface;
        this.death = death;
    }

    public static FleetParts of(SimulatedFleet fleet) {
        return (FleetParts) PARTS.get(fleet);
    }

    public static FleetParts of(SimulatedHost host) {
        return of(host.fleet());
    }

    /** The private field {@code parts} of an exported class. A getter would put internal types into the API. */
    static VarHandle field(Class<?> owner, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, "parts", type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(owner + " has no field parts", e);
        }
    }

    public <T> T service(Class<T> type) {
        return type.cast(services.stream().filter(type::isInstance).findFirst().orElseThrow());
    }

    /** Looks under the lock. */
    public <T> T locked(Supplier<T> look) {
        synchronized (lock) {
            return look.get();
        }
    }

    /** Changes something under the lock, and wakes who waits for it. */
    public void changing(Runnable change) {
        synchronized (lock) {
            change.run();
            changed();
        }
    }

    /** Something has changed under the lock: wakes who waits for it. */
    public void changed() {
        changes.mark();
        lock.notifyAll();
    }

    /** A program begins a phase; here it can be interrupted. */
    public void phase(SimulatedHost host, String phase) {
        var fault = faults.at(new Point(host.name(), Point.Kind.PHASE, null, 0, phase));
        if (fault != null && fault.kind() == Fault.Kind.EXIT) {
            throw new OpFailure(fault.exit(), fault.err());
        }
        if (fault != null) {
            host.fleet().crash(host);
            throw new PowerLost();
        }
    }

    /** Ends the controller here if what goes wrong kills it: all it has open breaks. */
    public void dieIfKilled() {
        if (faults.kills()) {
            throw die();
        }
    }

    public Killed die() {
        List.copyOf(open.keySet()).forEach(Connection::close);
        return death.get();
    }

    public Observer observer() {
        return observer;
    }

    public void observe(Observer observer) {
        changing(() -> this.observer = observer);
    }

    public Flaws flaws() {
        return flaws;
    }

    public void flaws(Flaws flaws) {
        changing(() -> this.flaws = flaws);
    }

    public void elapse(Duration by) {
        clock.advance(by);
    }

    public CommandAnswer runProgram(SimulatedHost host, List<String> argv, byte[] input) {
        return programs.run(host, argv, input);
    }
}
