package io.kha.testing;

import io.kha.Host;
import io.kha.internal.simulation.host.Files;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Portrait;
import io.kha.internal.simulation.scripts.RedHatPrograms;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.transport.Engine;
import io.kha.transport.FileState;
import io.kha.transport.PackageState;
import io.kha.transport.Read;
import io.kha.transport.UnitState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A Linux host in memory, to look at and to change by hand. It starts as a bare Debian: nothing of Kubernetes, no container runtime.
 * Methods that the host cannot carry out throw IllegalStateException with what it would have said. Thread-safe.
 */
public final class SimulatedHost {
    private final SimulatedFleet fleet;
    private final Host host;
    private final HostParts parts; // HostParts.of reads it by its name
    private volatile String address;

    SimulatedHost(SimulatedFleet fleet, Host host, String address, FleetParts shared, Map<String, Files.Node> written) {
        this.fleet = fleet;
        this.host = host;
        this.address = address;
        this.parts = new HostParts(this, shared.repository, shared.changes, written);
    }

    /** Its name. */
    public String name() {
        return host.name();
    }

    /** Its address. */
    public String address() {
        return address;
    }

    /** Gives it another address. Its connections break, and its DNS name follows; its files and programs stay as they are. */
    public void moveTo(String address) {
        var parsed = Ip.address(address)
                .orElseThrow(() -> new IllegalArgumentException("an IP address was expected, not " + address));
        fleet.changing(() -> {
            var former = this.address;
            this.address = parsed.toCanonicalString();
            fleet.moved(this, former);
        });
    }

    /** Its address, then those that were added. */
    public List<String> addresses() {
        return fleet.locked(() -> Lists.concat(List.of(address()), parts.addresses));
    }

    /** Gives its network interface one more address for good, such as the second one of a {@link io.kha.DualStack}. */
    public void addAddress(String address) {
        fleet.changing(() -> parts.addresses.add(Ip.canonical(address)));
    }

    /** The fleet it is of. */
    public SimulatedFleet fleet() {
        return fleet;
    }

    /** Whether it is up and can be reached. */
    public boolean reachable() {
        return fleet.locked(() -> parts.up && !parts.cut);
    }

    /** The entry at a path, with the text of a file. */
    public FileState file(String path) {
        return fleet.locked(() -> parts.files.state(new Read.File(path, Read.Depth.TEXT)));
    }

    /** The text of a file; empty when there is none. */
    public String text(String path) {
        return fleet.locked(() -> parts.files.text(path));
    }

    /** The paths of all that is below a directory, in order. */
    public List<String> below(String folder) {
        return fleet.locked(() -> parts.files.below(folder));
    }

    /** Writes a text file as root's, 0644. */
    public void write(String path, String text) {
        write(path, "0644", "root:root", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a file. */
    public void write(String path, String mode, String owner, byte[] bytes) {
        fleet.changing(() -> parts.files.write(path, mode, owner, bytes));
    }

    /** Makes a directory as root's, 0755. */
    public void mkdir(String path) {
        fleet.changing(() -> parts.files.mkdir(path, "0755", "root:root"));
    }

    /** Makes a symbolic link. */
    public void link(String path, String target) {
        fleet.changing(() -> parts.files.link(path, target));
    }

    /** Deletes what is at a path and all below it, like {@code rm -rf}. */
    public void delete(String path) {
        fleet.changing(() -> parts.files.removeTree(path));
    }

    /** Fills its disk: every later write under anything but {@code /run} and {@code /tmp} fails. */
    public void fillDisk() {
        fleet.changing(() -> parts.files.full(true));
    }

    /** Makes room on its disk again. */
    public void freeDisk() {
        fleet.changing(() -> parts.files.full(false));
    }

    /** The state of a unit, named with its suffix. */
    public UnitState unit(String name) {
        return fleet.locked(() -> parts.units.state(name));
    }

    /** Starts a unit, such as {@code docker.service}, without waiting for it to be up. */
    public void start(String unit) {
        fleet.changing(() -> parts.units.start(unit, false));
    }

    /** Stops a unit, such as {@code docker.service}. */
    public void stop(String unit) {
        fleet.changing(() -> parts.units.stop(unit));
    }

    /** The state of a package. */
    public PackageState installed(String name) {
        return fleet.locked(() -> parts.packages.state(name));
    }

    /** Installs a package at a version, {@code "*"} being the repository's. */
    public void install(String name, String version) {
        fleet.changing(() -> parts.packages.install(Map.of(name, version), false));
    }

    /** The value of a kernel setting; empty when the kernel has none. */
    public String sysctl(String key) {
        return fleet.locked(() -> parts.kernel.setting(key));
    }

    /** Sets a kernel setting. One that the simulated kernel lacks is added to it, and has this value after a boot. */
    public void sysctl(String key, String value) {
        fleet.changing(() -> parts.kernel.give(key, value));
    }

    /** Whether an engine holds an image. */
    public boolean hasImage(Engine engine, String image) {
        return fleet.locked(() -> parts.containers.images(engine).names().contains(image));
    }

    /** Gives an engine an image. */
    public void addImage(Engine engine, String image) {
        fleet.changing(() -> parts.containers.addImage(engine, image));
    }

    /** The holder of the host's lease; empty for nobody. */
    public String holder() {
        return fleet.locked(() -> parts.lease.holder());
    }

    /** Every path with kind, mode, owner and digest, for comparing. */
    public Map<String, String> snapshot() {
        return fleet.locked(parts.files::snapshot);
    }

    /** The time of the host's clock: the fleet's, unless {@link #skew} set it apart. */
    public Instant now() {
        return fleet.locked(() -> fleet.clock().instant().plus(parts.skew));
    }

    /** Sets its clock apart from the fleet's. */
    public void skew(Duration by) {
        fleet.changing(() -> parts.skew = by);
    }

    /** Gives it another processor than x86_64, named as {@code uname -m} prints it. Programs with the ELF header of another one do not start. */
    public void machine(String machine) {
        fleet.changing(() -> parts.machine = machine);
    }

    /**
     * Makes a bare host a fresh machine of a distribution, as its installer or its cloud image leaves it, and boots it.
     *
     * @param name one of {@link SimulatedFleet#portraits()}, such as {@code ubuntu-24.04-cloud}
     * @throws IllegalArgumentException if there is no such host profile
     */
    public void portrait(String name) {
        var portrait = Portrait.named(name);
        RedHatPrograms.register(fleet);
        fleet.changing(() -> portrait.install(this));
    }

    HostParts parts() {
        return parts;
    }

    @Override
    public String toString() {
        return name();
    }
}
