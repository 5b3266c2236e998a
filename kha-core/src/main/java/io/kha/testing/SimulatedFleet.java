package io.kha.testing;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Vip;
import io.kha.internal.shell.OtherUserException;
import io.kha.internal.simulation.base.MadeUpAddresses;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.folder.KeptFleet;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.Files;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.Portrait;
import io.kha.internal.simulation.kubeadm.PlainKubeadm;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.kubernetes.Vips;
import io.kha.internal.simulation.scripts.ClusterPrograms;
import io.kha.internal.simulation.scripts.SnapshotTimers;
import io.kha.internal.simulation.transport.SimulatedApi;
import io.kha.internal.simulation.transport.SimulatedConnection;
import io.kha.internal.util.Ip;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hosts in memory that do what a transport asks for, with the cluster that results. Nothing here starts a thread, sleeps or reads a real
 * clock: the same calls give the same {@link #log()}. Unknown programs throw IllegalStateException; add them first. Thread-safe.
 */
public final class SimulatedFleet implements Transport {
    private final Map<String, SimulatedHost> addresses = new HashMap<>(); // also by DNS name
    private final FleetParts parts; // FleetParts.of reads it by its name
    private volatile @Nullable KeptFleet kept;

    private SimulatedFleet(List<Host> hosts, Iterator<String> free, String networkInterface) {
        this.parts = new FleetParts(this, networkInterface, Killed::new);
        var written = new HashMap<String, Files.Node>();
        for (var host : hosts) {
            var address = Ip.isDnsName(host.address()) ? free.next() : host.address();
            var simulated = new SimulatedHost(this, host, address, parts, written);
            parts.named.put(host.name(), simulated);
            addresses.putIfAbsent(host.address(), simulated);
            addresses.putIfAbsent(simulated.address(), simulated);
        }
        var etcd = new EtcdClusters(this, parts.changes);
        var vips = new Vips(this);
        parts.services.addAll(List.of(etcd, vips, new ApiServers(this, etcd, vips, parts.changes)));
        Defaults.register(this);
        ClusterPrograms.register(this);
    }

    /** Bare hosts. Their network interface is {@code eth0}. */
    public static SimulatedFleet of(List<Host> hosts) {
        return new SimulatedFleet(hosts, MadeUpAddresses.of(hosts), "eth0");
    }

    /** Bare hosts for a cluster, with their second addresses. Their network interface is the one that its VIP is to be on, else {@code eth0}. */
    public static SimulatedFleet of(Cluster cluster) {
        return of(cluster, cluster.hosts(), MadeUpAddresses.of(cluster));
    }

    private static SimulatedFleet of(Cluster cluster, List<Host> hosts, Iterator<String> free) {
        var fleet = new SimulatedFleet(
                hosts,
                free,
                cluster.endpoint()
                        .vip()
                        .map(Vip::interfaceName)
                        .filter(name -> !name.isEmpty())
                        .orElse("eth0"));
        cluster.dualStack()
                .ifPresent(dual -> cluster.hosts().stream()
                        .filter(host -> fleet.parts.named.containsKey(host.name()))
                        .forEach(host -> dual.addressOf(host).ifPresent(fleet.host(host.name())::addAddress)));
        return fleet;
    }

    /**
     * The hosts of a cluster as earlier programs have left them in a directory, which is made if need be. New hosts are bare. Clusters with
     * different addresses can share the directory. It is written at the end of each apply and by {@link #close}, which closing a {@code Kha}
     * calls. Faults, the log, and the programs and packages that you have added are not kept. The format is not promised.
     *
     * @throws io.kha.KhaException if the directory is in use, damaged, or of a build of kha that simulates hosts differently
     */
    public static SimulatedFleet keptIn(Path folder, Cluster cluster) {
        return keptBy(KeptFleet.open(
                folder, cluster.hosts(), MadeUpAddresses.of(cluster), (all, free) -> of(cluster, all, free)));
    }

    /** The same without a definition. One host brings all that were kept with it. */
    public static SimulatedFleet keptIn(Path folder, List<Host> hosts) {
        return keptBy(KeptFleet.open(
                folder, hosts, MadeUpAddresses.of(hosts), (all, free) -> new SimulatedFleet(all, free, "eth0")));
    }

    private static SimulatedFleet keptBy(KeptFleet kept) {
        kept.fleet.kept = kept;
        return kept.fleet;
    }

    /** Writes a fleet that is kept in a directory, which takes no connection afterwards, and frees the directory. Other fleets stay usable. */
    @Override
    public void close() {
        Optional.ofNullable(kept).ifPresent(it -> changing(it::close));
    }

    /**
     * Gives bare hosts of this fleet a cluster that {@link io.kha.Kha#adopt} can take: one that plain kubeadm made, with flannel and without
     * a {@code controlPlaneEndpoint}. Its manifests, kubelet flags and registry mirrors have a few edits by hand; later versions may add more.
     *
     * @param version of Kubernetes, 1.22 or later
     * @throws io.kha.KhaException if one of the hosts belongs to a cluster
     */
    public void buildWithKubeadm(String version, Host master, List<Host> workers) {
        PlainKubeadm.build(this, version, master, workers, true);
    }

    /** The names that {@link SimulatedHost#portrait} takes. Later versions may know more. */
    public static List<String> portraits() {
        return Portrait.names();
    }

    /**
     * The host of a name.
     *
     * @throws NoSuchElementException when there is none
     */
    public SimulatedHost host(String name) {
        var host = parts.named.get(name);
        if (host == null) {
            throw new NoSuchElementException("no host " + name + " in the fleet: " + parts.named.keySet());
        }
        return host;
    }

    /** All hosts, in the order they were given. */
    public List<SimulatedHost> hosts() {
        return List.copyOf(parts.named.values());
    }

    @Override
    public Connection connect(Host host) throws TransportException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        synchronized (parts.lock) {
            Optional.ofNullable(kept).ifPresent(KeptFleet::requireOpen);
            var found = Optional.ofNullable(addresses.get(host.address()));
            var fault = parts.faults.at(host.name(), Point.Kind.CONNECT);
            parts.dieIfKilled();
            if (fault != null && fault.kind() == Fault.Kind.TIMEOUT) {
                parts.elapse(Duration.ofSeconds(30));
                throw new TransportException(TransportException.Kind.TIMEOUT, host.name(), "no answer");
            }
            if (fault != null && fault.kind() == Fault.Kind.CRASH_BEFORE) {
                found.ifPresent(this::crash);
            }
            if (found.isEmpty() || fault != null || !found.get().reachable()) {
                throw new TransportException(
                        TransportException.Kind.UNREACHABLE,
                        host.name(),
                        found.isEmpty()
                                ? "the simulated fleet has no host " + host.address()
                                        + ": create the fleet from a definition that has the host"
                                : "no route to " + host.address());
            }
            if (found.get().parts().refusesLogin) {
                throw new TransportException(
                        TransportException.Kind.AUTHENTICATION, host.name(), "the host rejected the SSH key");
            }
            var connection = new SimulatedConnection(this, found.get());
            parts.open.put(connection, found.get());
            return connection;
        }
    }

    /**
     * Simulated hosts accept any credentials, but a cloud image refuses a definition whose SSH user is root. If the definition names no user,
     * the real transport would choose one, so that passes.
     */
    @Override
    public Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        var keys = locked(() -> Optional.ofNullable(addresses.get(host.address()))
                .filter(SimulatedHost::reachable)
                .map(it -> it.text("/root/.ssh/authorized_keys"))
                .orElse(""));
        if (!keys.isEmpty() && cluster.ssh(host).user().equals(Optional.of("root"))) {
            OtherUserException.check(host.name(), keys.replace("\\\"", "\""), cluster.wording());
        }
        return connect(host);
    }

    /** The address of the host that was given by this DNS name, which the fleet has made up. No name server is asked. */
    @Override
    public List<String> resolve(String name) {
        return locked(() -> Stream.ofNullable(addresses.get(name))
                .filter(host -> host.parts().hasDnsRecord)
                .map(SimulatedHost::address)
                .toList());
    }

    /** The host has another address from now on. Its connections break, and its DNS name follows. */
    void moved(SimulatedHost host, String former) {
        addresses.remove(former, host);
        addresses.put(host.address(), host);
        parts.open.keySet().stream()
                .filter(each -> host.equals(parts.open.get(each)))
                .toList()
                .forEach(Connection::close);
    }

    @Override
    public Optional<Connection> cluster() {
        return Optional.of(new SimulatedApi(this, List.of()));
    }

    @Override
    public Optional<Connection> cluster(Cluster cluster) {
        return Optional.of(api(cluster));
    }

    SimulatedApi api(Cluster cluster) {
        return new SimulatedApi(
                this,
                cluster.masters().stream()
                        .flatMap(master -> Stream.ofNullable(addresses.get(master.address())))
                        .toList());
    }

    /**
     * The host loses power: what runs on it ends, its connections break, and what is only in memory is gone. So is what a
     * detached command has written, unless the command has come to its end before.
     */
    public void crash(SimulatedHost host) {
        changing(() -> {
            if (host.parts().up) {
                host.parts().powerLost();
            }
        });
    }

    /** The host comes up: kernel settings, modules, swap, what cloud-init writes, enabled units and containers as its files say. */
    public void boot(SimulatedHost host) {
        changing(() -> {
            if (!host.parts().up) {
                host.parts().boot();
            }
        });
    }

    /** The host goes on running, and nobody reaches it or is reached by it. */
    public void cut(SimulatedHost host) {
        changing(() -> {
            host.parts().cut = true;
            host.parts().lease.free();
        });
    }

    /** The host is on the network again. */
    public void heal(SimulatedHost host) {
        changing(() -> host.parts().cut = false);
    }

    /** Lets one thing go wrong at the first point that matches; it is used up by it. */
    public void failAt(Predicate<Point> where, Fault fault) {
        changing(() -> parts.faults.add(where, fault, true));
    }

    /** Lets things go wrong at every point that matches. */
    public void failAlways(Predicate<Point> where, Fault fault) {
        changing(() -> parts.faults.add(where, fault, false));
    }

    /**
     * Kills the program after the first matching operation: the running call of {@code Kha} throws {@link Killed}, and its connections
     * break. Create another {@code Kha} over this fleet to simulate the restarted program.
     */
    public void killAt(Predicate<Point> where) {
        changing(() -> parts.faults.addDeath(where));
    }

    /**
     * Lets things go wrong by a seed, in place of an earlier one; beside what {@link #failAt} and its kind say, which goes first.
     */
    public Chaos chaos(long seed) {
        var chaos = new Chaos(this, seed);
        changing(() -> parts.faults.chaos(chaos::at, chaos::kills));
        return chaos;
    }

    /** Nothing goes wrong any more. */
    public void clearFailures() {
        changing(parts.faults::clear);
    }

    /** Whether something that was to go wrong once has not happened yet. */
    public boolean failuresPending() {
        return locked(parts.faults::pending);
    }

    /** Teaches every host a program, by the name it is called with, and installs it where it is not. */
    public void program(String name, Program program) {
        changing(() -> {
            parts.programs.byName.put(name, program);
            parts.named.values().forEach(h -> h.parts().place(name));
        });
    }

    /** Teaches every host a program that is there only once a package or a file brings it. */
    public void programWhenInstalled(String name, Program program) {
        changing(() -> parts.programs.byName.put(name, program));
    }

    /** Teaches every host what a long-running program does, by its name; one that is not known is up once it is started. */
    public void daemon(String name, Daemon daemon) {
        changing(() -> parts.programs.daemons.put(name, daemon));
    }

    /** Adds a package to the repositories: its version, the paths of its programs, and its unit with the command it runs. */
    public void repository(String name, String version, List<String> programs, String unit, String command) {
        changing(() -> parts.repository.add(name, version, String.join(" ", programs), unit, command));
    }

    /** Says which images can be pulled; all can unless this is called. */
    public void registry(Predicate<String> images) {
        changing(() -> parts.programs.registry = images);
    }

    /** Says which images crash in the pods of Deployments and DaemonSets; none does unless this is called. */
    public void crashing(Predicate<String> images) {
        changing(() -> parts.programs.crashing = images);
    }

    /**
     * Sends a request to the Kubernetes API of the simulated cluster, as an administrator.
     *
     * @param path the path with its query
     * @param contentType the type of the body, which tells the kinds of PATCH apart; may be empty
     * @param body JSON or YAML; may be empty
     * @throws TransportException if no master has a working apiserver
     * @throws IllegalStateException if the simulation does not support the request, such as a watch
     */
    public ApiAnswer ask(String method, String path, String contentType, String body) {
        return locked(() -> new SimulatedApi(this, List.of()).ask(method, path, contentType, body));
    }

    /** The same for one of several clusters on these hosts. */
    public ApiAnswer ask(Cluster cluster, String method, String path, String contentType, String body) {
        return locked(() -> api(cluster).ask(method, path, contentType, body));
    }

    /** Makes kha download a definition's binaries for these hosts too, as a test of a mirror needs. By default they get stand-ins. */
    public void realDownloads() {
        parts.programs.downloaded = true;
    }

    @Override
    public boolean needsDownloads() {
        return parts.programs.downloaded;
    }

    /** The fleet's clock. It stands still but for waits and {@link #advance}. */
    @Override
    public Clock clock() {
        return parts.clock;
    }

    /** A key that is cheap to make and no secret; the same ones in the same order in every fleet. */
    @Override
    public Optional<KeyPair> simulatedKey() {
        return Optional.of(locked(parts.keys::next));
    }

    @Override
    public void pause(Duration time) {
        advance(time);
    }

    /** Lets time pass. */
    public void advance(Duration by) {
        Kubelet.live(this, by, part -> changing(() -> parts.clock.advance(part)));
        changing(() -> SnapshotTimers.fire(this, by));
    }

    /** How many remote executions each host has seen, {@code kubernetes-api} among them, in the hosts' order. */
    public Map<String, Integer> executions() {
        return locked(() -> {
            var all = new LinkedHashMap<String, Integer>();
            parts.named.keySet().forEach(h -> all.put(h, parts.traffic.executions(h)));
            all.put(io.kha.step.Fleet.API.name(), parts.traffic.executions(io.kha.step.Fleet.API.name()));
            return all;
        });
    }

    /** Counts remote executions from zero again, and empties the log. */
    public void forget() {
        changing(parts.traffic::forget);
    }

    /** Every operation that was carried out, in order. The order between hosts is that of the threads that use them. */
    public List<Executed> log() {
        return locked(parts.traffic::log);
    }

    /** Every operation that was carried out on a host, in order. */
    public List<Executed> log(String host) {
        return log().stream().filter(e -> e.host().equals(host)).toList();
    }

    <T> T locked(Supplier<T> look) {
        return parts.locked(look);
    }

    void changing(Runnable change) {
        parts.changing(change);
    }

    FleetParts parts() {
        return parts;
    }

    @Override
    public String toString() {
        return "simulated hosts " + hosts();
    }
}
