package io.kha.internal.simulation.folder;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.Vips;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * A fleet that a folder keeps. The folder can have several, because two clusters may give their hosts the same names; addresses tell which
 * one is meant. Guarded by the fleet's lock.
 */
public final class KeptFleet {
    /**
     * @param given the address or the DNS name
     * @param claimed whether it belongs to a cluster
     * @param state empty for a new host
     */
    private record Machine(String name, String given, String address, boolean claimed, JsonNode state) {
        boolean isAt(Host host) {
            return host.address().equals(given) || host.address().equals(address);
        }
    }

    private record Stored(List<Machine> machines, JsonNode shared) {}

    private record Tokens(Map<String, ApiObjects.Token> byPod) {}

    /** Stored after the shared parts, where earlier releases ignore it. The {@link Tokens} of each etcd cluster follow it. */
    private static final int REVISION = 1;

    public final SimulatedFleet fleet;
    private final FleetFile file;
    private final FieldCodec codec;
    private final List<Stored> others = new ArrayList<>();
    private final List<Machine> machines;
    private final Map<String, JsonNode> bare = new HashMap<>();
    private boolean closed;

    /** Makes a fleet of bare hosts, with the addresses for those that have DNS names. */
    public interface Maker extends BiFunction<List<Host>, Iterator<String>, SimulatedFleet> {}

    public static KeptFleet open(Path folder, List<Host> hosts, Iterator<String> free, Maker maker) {
        var file = FleetFile.open(folder);
        try {
            return new KeptFleet(file, hosts, free, maker);
        } catch (ReflectiveOperationException | RuntimeException e) {
            file.close();
            throw e instanceof KhaException said ? said : file.unreadable("was written by another build of kha", e);
        }
    }

    private KeptFleet(FleetFile file, List<Host> hosts, Iterator<String> free, Maker maker)
            throws ReflectiveOperationException {
        this.file = file;
        for (var each : (ArrayNode) file.read().required("fleets")) {
            others.add((Stored) new FieldCodec(Map.of()).made(each, Stored.class));
        }
        var stored = hosts.stream()
                .flatMap(host ->
                        others.stream().filter(each -> each.machines().stream().anyMatch(it -> it.isAt(host))))
                .findFirst()
                .orElse(new Stored(List.of(), Json.object()));
        others.remove(stored);
        machines = new ArrayList<>(stored.machines());
        hosts.forEach(host -> include(host, free));
        fleet = maker.apply(
                machines.stream().map(it -> new Host(it.name(), it.given(), 22)).toList(),
                machines.stream()
                        .filter(it -> Ip.isDnsName(it.given()))
                        .map(Machine::address)
                        .iterator());
        codec = new FieldCodec(FleetParts.of(fleet).programs.daemons);
        for (var machine : machines) {
            var host = fleet.host(machine.name());
            if (machine.state().isEmpty()) {
                host.snapshot(); // works out the files' digests, so that a read is not taken for a change
                bare.put(host.name(), codec.write(HostParts.of(host)));
            } else {
                codec.fill(HostParts.of(host), machine.state());
            }
        }
        for (int i = 0; i < shared().size() && !stored.machines().isEmpty(); i++) {
            codec.fill(shared().get(i), stored.shared().required(i));
        }
        if (!stored.shared().has(shared().size())) {
            fleet.hosts().forEach(KeptFleet::addHealthcheckClient);
        }
        int next = shared().size() + 1;
        for (var objects : EtcdClusters.in(fleet).objects()) {
            if (stored.shared().has(next)) {
                objects.tokens.putAll(((Tokens) codec.made(stored.shared().get(next++), Tokens.class)).byPod());
            }
        }
        FleetParts.of(fleet).unlocked = this::saveIfIdle;
    }

    /** Before revision 1, the simulated kubeadm left this pair out. */
    private static void addHealthcheckClient(SimulatedHost host) {
        for (var end : List.of(PkiFiles.CERTIFICATE, PkiFiles.KEY)) {
            var from = PkiFiles.FOLDER + "etcd/peer" + end;
            var to = PkiFiles.FOLDER + "etcd/healthcheck-client" + end;
            var file = host.file(from);
            if (file.isFile() && !host.file(to).exists()) {
                host.write(to, file.mode(), file.owner(), host.text(from).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Adds a new host. One that is in no cluster gives its name or its address up. */
    private void include(Host host, Iterator<String> free) {
        var there = machines.stream().filter(it -> it.isAt(host)).findFirst();
        if (there.filter(it -> it.claimed() || it.name().equals(host.name())).isPresent()) {
            return;
        }
        var namesake =
                machines.stream().filter(it -> it.name().equals(host.name())).findFirst();
        if (namesake.filter(Machine::claimed).isPresent()) {
            throw ErrorCode.OTHER_CLUSTER.exception(
                    "the simulated host " + host.name() + " is at "
                            + namesake.get().given() + ", and belongs to a cluster",
                    "give the host at " + host.address() + " another name, or reset the old one first");
        }
        there.ifPresent(machines::remove);
        namesake.ifPresent(machines::remove);
        var address = !Ip.isDnsName(host.address())
                ? host.address()
                : Stream.generate(free::next)
                        .filter(next ->
                                machines.stream().noneMatch(it -> it.address().equals(next)))
                        .findFirst()
                        .orElseThrow();
        machines.add(new Machine(
                host.name(),
                host.address(),
                address,
                false,
                there.map(Machine::state).orElse(Json.object())));
    }

    private List<Object> shared() {
        return List.of(fleet.clock(), FleetParts.of(fleet).keys, EtcdClusters.in(fleet), Vips.in(fleet));
    }

    /** An apply gives back its locks before it tells its outcome, so what it tells is on the disk. */
    private void saveIfIdle() {
        if (!closed
                && fleet.hosts().stream()
                        .noneMatch(host -> HostParts.of(host).lease.held())) {
            save();
        }
    }

    /** Leaves out new hosts that were only read, so that a mistyped address leaves no trace. */
    private void save() {
        var used = new ArrayList<Machine>();
        for (var machine : machines) {
            var host = fleet.host(machine.name());
            var state = codec.write(HostParts.of(host));
            if (!state.equals(bare.get(host.name()))) {
                var given = Ip.isDnsName(machine.given()) ? machine.given() : host.address();
                used.add(new Machine(
                        host.name(),
                        given,
                        host.address(),
                        host.file(Notes.CLUSTER).exists(),
                        state));
            }
        }
        if (!used.isEmpty()) {
            var shared = ((ArrayNode) codec.write(shared())).add(REVISION);
            EtcdClusters.in(fleet)
                    .objects()
                    .forEach(it -> shared.add(codec.write(new Tokens(new TreeMap<>(it.tokens)))));
            var all = Lists.with(others, new Stored(used, shared));
            file.write(Json.object().set("fleets", codec.write(all)));
        }
    }

    public void requireOpen() {
        if (closed) {
            throw new IllegalStateException(
                    "this fleet is closed, and changes would be lost: open its directory again");
        }
    }

    public void close() {
        if (!closed) {
            closed = true;
            try (file) {
                for (var host : fleet.hosts()) { // what goes on without a connection ends before the next program looks
                    HostParts.of(host).late.run();
                    HostParts.of(host).detached.run();
                }
                save();
            }
        }
    }
}
