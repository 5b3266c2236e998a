package io.kha.internal.simulation.host;

import io.kha.internal.inventory.Elf;
import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.base.Late;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import io.kha.testing.Daemon;
import io.kha.testing.SimulatedHost;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The parts of a simulated host. Guarded by the fleet's lock. */
public final class HostParts {
    private static final VarHandle PARTS = FleetParts.field(SimulatedHost.class, HostParts.class);
    private static final List<String> PATH =
            List.of("/usr/local/sbin/", "/usr/local/bin/", "/usr/sbin/", "/usr/bin/", "/sbin/", "/bin/");

    public final Files files;
    public final Kernel kernel;
    public final Runs runs = new Runs();
    public final transient StaticPods pods = new StaticPods();
    /** Addresses of its interface beside the host's own. */
    public final List<String> addresses = new ArrayList<>();

    /** Routes that programs have set, as ip(8) shows them with -4 and with -6. */
    public final Map<String, String> routes = new TreeMap<>();

    public final HostLease lease = new HostLease();
    public final transient Copies copies = new Copies();
    /** The rest of batches whose connections broke. */
    public final transient Late late = new Late();
    /** Detached commands that are under way. */
    public final transient Late detached = new Late();
    /** Whether the kubelet is up. */
    public final transient Changes.Memo<Daemon.State> kubelet;

    /** See {@link Processes}. */
    final transient Changes.Memo<Set<String>> programs;

    public final transient Validity validity;
    private final transient Map<String, List<JsonNode>> parsed = new HashMap<>();
    public final Units units;
    public final Packages packages;
    public final Containers containers;
    public boolean up = true;
    public boolean cut;

    // Faults, which a fleet in a directory does not keep.
    public transient boolean refusesLogin;
    public transient Login login = Login.ROOT;
    public transient boolean hasDnsRecord = true;
    /** Whether what programs wrote was on disk when the power went. */
    public boolean flushed;

    /** The cgroup driver of a Docker that is not told which: cgroupfs where the kernel has cgroups of version 1. */
    public String dockerDriver = "systemd";

    /** The version that containerd was last started with. */
    public String containerd = Containerd.USUAL;

    public String machine = "x86_64";

    /** The size of its disk, and what is free of that unless the disk is full. */
    long diskKib = 41_152_736;

    long freeKib = 34_921_880;

    public Duration skew = Duration.ZERO;

    /** Whether the kubelet has started since the API was last looked at: only then does it register its node. */
    public boolean registers;

    public KubeletOptions kubeletOptions = new KubeletOptions(List.of());

    /** The texts of the configuration file and the drop-ins that the kubelet has started with. */
    public List<String> kubeletFiles = List.of();

    /** The text of the serving certificate that the kubelet has started with; empty for one that it has signed itself. */
    public String kubeletCertificate = "";

    /** The minor version that the kubelet has started with; 0 if that is unknown, as for hosts from a folder. */
    public transient int kubeletMinor;

    public int boots;

    public HostParts(SimulatedHost host, Repository repository, Changes ofFleet, Map<String, Files.Node> written) {
        var changes = new Changes(ofFleet, host.name());
        programs = changes.new Memo<>();
        files = new Files(changes, written);
        kernel = new Kernel(host.name(), files);
        kubelet = ofFleet.new Memo<>();
        validity = new Validity(host);
        units = new Units(host, files, changes);
        packages = new Packages(files, repository);
        containers = new Containers(host, units, changes);
        bare(host.name());
    }

    public static HostParts of(SimulatedHost host) {
        return (HostParts) PARTS.get(host);
    }

    /** The YAML documents of a file's text, which is parsed once. Do not change them. */
    public List<JsonNode> documents(String text) {
        return parsed.computeIfAbsent(text, YamlTrees::ifReadable);
    }

    public boolean hasProgram(String program) {
        return program.startsWith("/")
                ? files.isFile(program)
                : PATH.stream().anyMatch(folder -> files.isFile(folder + program));
    }

    /** Whether a program's file is for another processor. */
    boolean isForeign(String program) {
        return (program.startsWith("/") ? Stream.of(program) : PATH.stream().map(folder -> folder + program))
                .map(files::node)
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(node -> Elf.machine(node.bytes()))
                .filter(its -> !its.equals(machine))
                .isPresent();
    }

    /** The content of a program's file; empty when it is not there. */
    String program(String program) {
        return PATH.stream()
                .map(folder -> folder + program)
                .filter(files::isFile)
                .findFirst()
                .map(files::text)
                .orElse("");
    }

    public void place(String program) {
        if (!hasProgram(program)) {
            files.write(
                    "/usr/bin/" + program,
                    "0755",
                    "root:root",
                    ("simulated " + program + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    public void powerLost() {
        up = false;
        containers.powerLost();
        units.powerLost();
        runs.powerLost();
        late.lost();
        detached.lost();
        lease.free();
        files.powerLost(flushed);
        routes.clear();
    }

    public void boot() {
        up = true;
        boots++;
        kernel.boot();
        new Boot(files, kernel, units).run();
        units.boot();
        containers.boot();
    }

    private void bare(String name) {
        text("/etc/hostname", name + "\n");
        text("/etc/resolv.conf", "nameserver 192.0.2.53\nnameserver 2001:db8:53::53\n");
        text("/etc/hosts", "127.0.0.1 localhost\n127.0.1.1 " + name + "\n");
        text("/etc/machine-id", TextDigest.of(name).substring(0, 32) + "\n");
        text(
                "/etc/os-release",
                "PRETTY_NAME=\"Debian GNU/Linux forky/sid\"\nID=debian\nVERSION_CODENAME=forky\n"); // has containerd 2
        packages.install(Map.of("tar", "*"), false);
        text("/etc/fstab", "/dev/vda1 / ext4 defaults 0 1\n");
        text("/proc/swaps", "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n");
    }

    private void text(String path, String text) {
        files.write(path, "0644", "root:root", text.getBytes(StandardCharsets.UTF_8));
    }
}
