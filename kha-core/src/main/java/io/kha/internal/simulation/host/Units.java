package io.kha.internal.simulation.host;

import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import io.kha.transport.FileState.Kind;
import io.kha.transport.UnitState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The systemd of one host. Unit files, drop-ins, masks and enablement are in the host's files; here is what systemd has read and what
 * it runs. Guarded by the fleet's lock.
 */
public final class Units {
    static final String ETC = "/etc/systemd/system/";

    private record Started(Launch launch, Daemon daemon, String digest, boolean announces) {}

    private final transient SimulatedHost host;
    final transient StartFiles startFiles = new StartFiles();
    private final transient Files files;
    private final transient Changes changes;
    private final transient Map<String, Optional<String>> definitions = new HashMap<>();
    private final transient Map<String, String> enablements = new HashMap<>();
    private transient long known = -1;
    private final Map<String, String> loaded = new HashMap<>();
    private final TreeMap<String, Started> running = new TreeMap<>();
    private final TreeSet<String> failed = new TreeSet<>();
    private final TreeSet<String> startedSinceBoot = new TreeSet<>();

    /** Units that systemd starts again and again, because the check for etcd's data fails. They count as running, without a process. */
    private final Map<String, UnitFile> waiting = new HashMap<>();

    /** Below /run: digests that processes have left as they started. */
    private final Map<String, String> left = new HashMap<>();

    Units(SimulatedHost host, Files files, Changes changes) {
        this.host = host;
        this.changes = changes;
        this.files = files;
    }

    public UnitState state(String name) {
        var text = definition(name);
        if (masked(name)) {
            return new UnitState(true, "masked", active(name), digest(name), false);
        }
        if (text == null && !running.containsKey(name)) {
            return UnitState.ABSENT;
        }
        var known = loaded.get(name);
        return new UnitState(
                true,
                text == null ? "" : enablement(name, text),
                active(name),
                digest(name),
                known != null && !known.equals(text == null ? "" : text));
    }

    /** What {@code systemctl show} says of a unit's type and its last start. Conditions are not simulated. */
    String shown(String name) {
        return new UnitFile(Objects.requireNonNullElse(definition(name), "")).shown(startedSinceBoot.contains(name));
    }

    public boolean active(String name, Daemon.State state) {
        return running.containsKey(name) && stateOf(running.get(name)) == state;
    }

    /** The programs that run now, by unit. */
    public Map<String, Launch> launches() {
        var launches = new TreeMap<String, Launch>();
        processes().forEach(launch -> launches.put(launch.name(), launch));
        return launches;
    }

    /** The main processes that run now. */
    List<Launch> processes() {
        return running.values().stream()
                .filter(process -> !waits(process))
                .map(Started::launch)
                .toList();
    }

    /** The same with those that wait. */
    public List<Launch> started() {
        return running.values().stream().map(Started::launch).toList();
    }

    private boolean waits(Started process) {
        var name = process.launch().name();
        if (waiting.containsKey(name) && EtcdGuards.pass(host, waiting.get(name))) {
            waiting.remove(name);
        }
        return waiting.containsKey(name);
    }

    public void reload() {
        loaded.clear();
        for (var name : running.keySet()) {
            var text = definition(name);
            loaded.put(name, text == null ? "" : text);
        }
        for (var path : files.below(ETC)) {
            var name = path.substring(path.lastIndexOf('/') + 1);
            var text = path.contains(".wants/") ? definition(name) : null;
            if (text != null) {
                loaded.put(name, text);
            }
        }
    }

    /** A running process has read the configuration with this digest. */
    public void reconfigured(String name, String digest) {
        running.computeIfPresent(name, (_, was) -> new Started(was.launch(), was.daemon(), digest, was.announces()));
        left.put(name, digest);
        changes.mark();
    }

    public void enable(String name) {
        var text = requireUnmasked(name, definition(name), 1);
        for (var target : new UnitFile(text).targets()) {
            files.link(ETC + target + ".wants/" + name, UnitFile.path(name, files));
        }
        reload();
    }

    public void disable(String name) {
        if (definition(name) == null) {
            throw new OpFailure(1, "Failed to disable unit: Unit file " + name + " does not exist.");
        }
        files.below(ETC).stream().filter(p -> p.endsWith(".wants/" + name)).forEach(files::remove);
        reload();
    }

    public void mask(String name) {
        var node = files.node(ETC + name);
        if (node != null && node.kind() != Kind.LINK) {
            throw new OpFailure(1, "Failed to mask unit: File " + ETC + name + " already exists.");
        }
        files.link(ETC + name, "/dev/null");
        reload();
    }

    public void unmask(String name) {
        if (masked(name)) {
            files.remove(ETC + name);
        }
        reload();
    }

    /** Starts it unless it runs. */
    public void start(String name, boolean wait) {
        var current = definition(name);
        var text = requireUnmasked(name, current == null ? null : loaded.computeIfAbsent(name, _ -> current), 5);
        if (!running.containsKey(name)) {
            failed.remove(name);
            startedSinceBoot.add(name);
            launch(name, new UnitFile(text));
        }
        var process = running.get(name);
        boolean ended = process == null
                && (failed.contains(name) || !new UnitFile(text).last("Type").equals("oneshot"));
        if (wait && (ended || process != null && process.announces() && stateOf(process) != Daemon.State.ACTIVE)) {
            throw new OpFailure(
                    1,
                    "Job for " + name + " failed because "
                            + (process == null
                                    ? "the control process exited with error code."
                                    : "a timeout was exceeded."));
        }
    }

    public void stop(String name) {
        if (definition(name) == null && !running.containsKey(name)) {
            throw new OpFailure(5, "Failed to stop " + name + ": Unit " + name + " not loaded.");
        }
        halt(name);
    }

    public void restart(String name, boolean wait) {
        requireUnmasked(name, definition(name), 5);
        var process = running.get(name);
        if (process != null) {
            Restarts.of(host, List.of(Processes.name(process.launch())));
        }
        halt(name);
        start(name, wait);
    }

    void powerLost() {
        List.copyOf(running.keySet()).forEach(this::halt);
        loaded.clear();
        failed.clear();
        startedSinceBoot.clear();
        left.clear();
    }

    /** Starts what is enabled. */
    void boot() {
        reload();
        var names = new TreeSet<String>();
        files.below(ETC).stream()
                .filter(p -> p.contains(".wants/"))
                .forEach(p -> names.add(p.substring(p.lastIndexOf('/') + 1)));
        for (var name : names) {
            if (definition(name) != null && !masked(name)) {
                start(name, false);
            }
        }
        startFiles.boot(host);
    }

    private void launch(String name, UnitFile unit) {
        if (name.endsWith(".timer")) {
            remain(new Launch(name, List.of(name), Map.of(), Map.of(), false));
            return;
        }
        var environment = unit.environment(files::text);
        if (!unit.last("User").isEmpty()) {
            environment.put(Accounts.USER, unit.last("User"));
        }
        Accounts.beforeStart(host, unit);
        var argv = unit.argv(environment);
        var complete = unit.all("EnvironmentFile").stream().allMatch(f -> f.startsWith("-") || files.isFile(f));
        if (!complete
                || argv.isEmpty()
                || !HostParts.of(host).hasProgram(argv.getFirst())
                || HostParts.of(host).isForeign(argv.getFirst())) {
            failed.add(name); // systemd's status 203/EXEC, or what it calls resources
            return;
        }
        var launch = new Launch(name, argv, environment, Map.of(), false);
        if (unit.last("Type").equals("oneshot")) {
            once(name, launch, unit.last("RemainAfterExit").matches("yes|true|1"));
            return;
        }
        var digest = environment.getOrDefault("KHA_CONFIG", "");
        var process = new Started(
                launch,
                FleetParts.of(host).programs.daemon(argv.getFirst()),
                digest,
                unit.last("Type").equals("notify"));
        if (!EtcdGuards.pass(host, unit)) {
            waiting.put(name, unit);
        }
        running.put(name, process);
        if (unit.last("ExecStartPost").contains("/run/kha/units/%n")) {
            left.put(name, digest);
        }
        changes.mark();
        process.daemon().started(host, launch);
    }

    /** A unit whose process ends: what remains is the unit, without a process that could tell its configuration. */
    private void once(String name, Launch launch, boolean remains) {
        if (!FleetParts.of(host).runProgram(host, launch.argv(), new byte[0]).ok()) {
            failed.add(name);
        } else if (remains) {
            remain(launch);
        }
    }

    private void remain(Launch launch) {
        changes.mark();
        running.put(launch.name(), new Started(launch, (_, _) -> Daemon.State.ACTIVE, "", false));
    }

    private void halt(String name) {
        failed.remove(name);
        changes.mark();
        waiting.remove(name);
        var process = running.remove(name);
        if (process != null) {
            process.daemon().stopped(host, process.launch());
        }
    }

    private Daemon.State stateOf(Started process) {
        return waits(process) || startFiles.fails(host, process.launch())
                ? Daemon.State.ACTIVATING
                : process.daemon().state(host, process.launch());
    }

    private String active(String name) {
        var process = running.get(name);
        if (process == null) {
            return failed.contains(name) ? "failed" : "inactive";
        }
        return stateOf(process).name().toLowerCase(java.util.Locale.ROOT);
    }

    private String digest(String name) {
        var process = running.get(name);
        return process == null || stateOf(process) == Daemon.State.FAILED
                ? left.getOrDefault(name, "")
                : process.digest();
    }

    private boolean masked(String name) {
        var node = files.node(ETC + name);
        return node != null && node.kind() == Kind.LINK && node.text().equals("/dev/null");
    }

    private String enablement(String name, String text) {
        refresh();
        return enablements.computeIfAbsent(name, n -> enablementNow(n, text));
    }

    private String enablementNow(String name, String text) {
        if (new UnitFile(text).targets().isEmpty()) {
            return "static";
        }
        return files.below(ETC).stream().anyMatch(p -> p.endsWith(".wants/" + name)) ? "enabled" : "disabled";
    }

    private String requireUnmasked(String name, @Nullable String text, int absent) {
        if (masked(name)) {
            throw new OpFailure(1, "Unit " + name + " is masked.");
        }
        if (text == null) {
            throw new OpFailure(absent, "Unit " + name + " not found.");
        }
        return text;
    }

    /** The unit file and its drop-ins; null when there is no unit file. */
    @Nullable
    public String definition(String name) {
        refresh();
        return definitions
                .computeIfAbsent(name, n -> Optional.ofNullable(UnitFile.read(n, files)))
                .orElse(null);
    }

    /** Forgets what it knows of files that have changed since. */
    private void refresh() {
        if (known != files.unitChanges()) {
            known = files.unitChanges();
            definitions.clear();
            enablements.clear();
        }
    }
}
