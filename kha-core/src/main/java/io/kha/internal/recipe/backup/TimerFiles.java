package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.SnapshotTimer;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.SnapshotUnits;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a member has for its snapshots by a timer, and how it all goes again. */
public final class TimerFiles {
    /** The timer of a definition that says nothing about snapshots. */
    public static final SnapshotTimer DEFAULT = SnapshotTimer.every(Duration.ofHours(12));

    public static final String SERVICE = "kha-snapshot.service";
    public static final String TIMER = "kha-snapshot.timer";
    static final String UNITS = "/etc/systemd/system/";

    /** The folder with the program, and with the files that each snapshot gets a copy of. */
    static final String OWN = "/etc/kha/snapshots";

    static final String PROGRAM = OWN + "/take";
    static final String ABOUT = OWN + "/backup.json";

    /** Exists until an apply has had the timer's present files take a snapshot. */
    static final Read.File UNTRIED = Read.text(OWN + "/untried");

    /** Has a line for each rotation that has ended since the member got its timer. */
    public static final Read.File ROTATIONS = Read.text(OWN + "/rotations");

    /** The folders with snapshots, one a line. It is written first and removed last, so it tells whether the host has anything of a timer. */
    public static final Read.File FOLDERS = Read.text("/etc/kha/snapshot-folders");

    private static final String DEFAULT_FOLDER = Notes.SNAPSHOTS + "/timer";

    /** The line in {@link #ROTATIONS} for a rotation. Any other is that of a restore which brought other keys. */
    static final String ROTATED = "ended";

    /** The reads for {@link #found}. */
    public static final List<Read<?>> SETTINGS = List.of(Read.text(PROGRAM), Read.text(UNITS + TIMER));

    /** The program's last line begins with the folder and the number of snapshots. */
    private static final Pattern ARGUMENTS = Pattern.compile("(?m)^main '([^']+)' '(\\d{1,4})' ");

    private TimerFiles() {}

    /** The timer that a member has. */
    public static Optional<SnapshotTimer> found(Seen seen) {
        var arguments = ARGUMENTS.matcher(seen.text(PROGRAM));
        return SnapshotUnits.interval(seen.text(UNITS + TIMER))
                .filter(_ -> arguments.find())
                .map(every -> SnapshotTimer.every(every).keep(Integer.parseInt(arguments.group(2))))
                .map(timer -> arguments.group(1).equals(DEFAULT_FOLDER)
                        ? timer
                        : timer.folder(arguments.group(1).replaceFirst("/[^/]*$", "")));
    }

    /** The timer that a host is to have. */
    static Optional<SnapshotTimer> wanted(Host host, Cluster cluster) {
        return Optional.of(cluster.maintenance().snapshots().orElse(DEFAULT))
                .filter(_ -> members(cluster).contains(host));
    }

    /** The members that are to have a timer. An existing etcd has none among the hosts. */
    static List<Host> members(Cluster cluster) {
        return cluster.maintenance().isSnapshotsOff() ? List.of() : cluster.etcdMembers();
    }

    /** The percentage of their disk that a member's snapshots may take. A timer that the definition sets keeps as many as it says. */
    static int share(Cluster cluster) {
        return cluster.maintenance().snapshots().isEmpty() ? 10 : 100;
    }

    /** Where a member is to keep its snapshots. The user's folder may be a share that other hosts have too. */
    static String folder(Host member, Cluster cluster) {
        return cluster.maintenance()
                .snapshots()
                .flatMap(SnapshotTimer::folder)
                .map(folder -> folder + "/kha-" + cluster.name() + "-" + member.name())
                .orElse(DEFAULT_FOLDER);
    }

    /** The folders in which a host has snapshots of its timer. They get deleted, so a line that kha cannot have written does not count. */
    public static List<String> folders(Seen seen) {
        return seen.text(FOLDERS.path())
                .lines()
                .filter(line -> line.equals(DEFAULT_FOLDER) || line.matches("/[\\w./-]+/kha-[\\w.-]+"))
                .toList();
    }

    static List<Op> noted(Seen seen, List<String> folders) {
        return NeededOps.text(seen, FOLDERS.path(), String.join("\n", folders) + "\n");
    }

    /** What {@link #removed} reads. */
    public static List<Read<?>> removalReads() {
        return List.of(FOLDERS, Read.file(UNITS + TIMER), Read.file(UNITS + SERVICE));
    }

    /** Takes the timer and its snapshots from a host; nothing if it has none. */
    public static List<Op> removed(Seen seen) {
        if (!seen.get(FOLDERS).exists()) {
            return List.of();
        }
        var ops = new ArrayList<Op>();
        if (seen.file(UNITS + TIMER).exists()) {
            ops.add(new Op.Unit(TIMER, Op.Unit.Action.DISABLE));
        }
        // With a pattern, systemctl does not mind a unit that it has not loaded.
        for (var verb : List.of("stop", "reset-failed")) {
            ops.add(NeededOps.command(List.of("systemctl", verb, "kha-snapshot.*"), Duration.ofMinutes(3), Map.of()));
        }
        ops.addAll(NeededOps.removed(seen, UNITS + TIMER, UNITS + SERVICE));
        ops.add(new Op.Unit(TIMER, Op.Unit.Action.RELOAD));
        ops.add(deleted(Lists.with(folders(seen), OWN)));
        ops.add(new Op.Remove(FOLDERS.path()));
        return List.copyOf(ops);
    }

    static Op deleted(List<String> folders) {
        return NeededOps.command(
                Lists.concat(List.of("rm", "-rf", "--one-file-system"), folders), Duration.ofMinutes(10), Map.of());
    }

    /** What is lost with these directories. An empty one is no loss. */
    static List<Loss> losses(String step, Host host, List<String> deleted, Fleet fleet) {
        var now = fleet.advisory().seen(host); // the timer adds snapshots by itself
        var folders = deleted.stream()
                .filter(folder ->
                        !Known.asked(() -> SnapshotName.isEmpty(now, folder)).orElse(false))
                .toList();
        return folders.isEmpty()
                ? List.of()
                : List.of(Loss.of(
                        Loss.SNAPSHOTS,
                        host.name(),
                        host.name(),
                        step,
                        "the scheduled etcd snapshots in " + String.join(" and ", folders) + " are deleted"));
    }

    /**
     * At the end of a rotation: sets the earlier snapshots apart, whose keys are gone, and has the timer take one that fits the new keys.
     * If that one fails, verify tells; the rotation has to end all the same.
     */
    public static List<Op> rotated(Seen seen, Fleet fleet) {
        if (!seen.get(FOLDERS).exists()) {
            return List.of();
        }
        // The line names the new keys, so that a step that is repeated does not count the rotation twice.
        var now = fleet.advisory();
        var master = now.seen(
                ControlPlane.existing(now).orElse(fleet.cluster().masters().getFirst()));
        var keys = Stream.concat(Stream.of(CaFiles.values()).map(CaFiles::key), Stream.of(PkiFiles.TOKEN_KEY))
                .map(path -> master.file(path).sha256())
                .collect(Collectors.joining());
        var line = ROTATED + " " + Content.of(keys).sha256().substring(0, 12) + "\n";
        var lines = seen.text(ROTATIONS.path());
        var ops = new ArrayList<>(NeededOps.text(seen, ROTATIONS.path(), lines.endsWith(line) ? lines : lines + line));
        if (seen.unit(TIMER).isActive()) {
            ops.add(NeededOps.command(
                    List.of("systemctl", "restart", "--no-block", SERVICE), Duration.ofMinutes(1), Map.of()));
        }
        return List.copyOf(ops);
    }

    /** Keeps the snapshots so far from being used with the keys that a restore brings. */
    public static List<Op> keysRestored(Seen seen, String restore) {
        var lines = seen.text(ROTATIONS.path());
        return folders(seen).isEmpty() || lines.contains(restore)
                ? List.of()
                : NeededOps.text(seen, ROTATIONS.path(), lines + restore + "\n");
    }
}
