package io.kha.internal.simulation.scripts;

import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.etcd.EtcdctlProgram;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.UnitFile;
import io.kha.testing.Daemon;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The timer that takes snapshots on a member, and its program. Called with the fleet's lock held. */
public final class SnapshotTimers {
    private static final String OWN = "/etc/kha/snapshots/";
    private static final String JOURNAL = "/run/log/journal/kha-snapshot";

    private SnapshotTimers() {}

    /** Starts the service of each timer that was due in the time that has just passed; once, however often it was due. */
    public static void fire(SimulatedFleet fleet, Duration passed) {
        for (var host : fleet.hosts()) {
            var units = HostParts.of(host).units;
            var text = units.active(TimerFiles.TIMER, Daemon.State.ACTIVE) ? units.definition(TimerFiles.TIMER) : null;
            if (text != null
                    && wasDue(new UnitFile(text).last("OnCalendar"), host.now().minus(passed), host.now())) {
                units.start(TimerFiles.SERVICE, false);
            }
        }
    }

    /** Knows {@code *-*-* HOURS:MINUTES:SECONDS UTC}, each a star or a list. */
    private static boolean wasDue(String calendar, Instant from, Instant to) {
        var parts = calendar.split("[ :]", -1);
        var today = to.truncatedTo(ChronoUnit.DAYS);
        return values(parts[1], 24)
                .flatMap(hour -> values(parts[2], 60).map(minute -> 60 * hour + minute))
                .flatMap(minute -> values(parts[3], 60).map(second -> 60 * minute + second))
                .mapToObj(today::plusSeconds)
                .map(time -> time.isAfter(to) ? time.minus(Duration.ofDays(1)) : time)
                .anyMatch(from::isBefore);
    }

    private static IntStream values(String field, int end) {
        return field.equals("*")
                ? IntStream.range(0, end)
                : Stream.of(field.split(",")).mapToInt(Integer::parseInt);
    }

    /** The script {@code snapshot-now UNIT}. */
    static void now(SimulatedHost host, String unit) {
        HostParts.of(host).units.restart(unit, false);
        if (host.unit(unit).active().equals("failed")) {
            throw new OpFailure(1, "the timer is set, but its snapshot has failed: " + host.text(JOURNAL));
        }
    }

    /** {@code journalctl}, which knows only the program's last words. */
    static CommandAnswer journal(SimulatedHost host, List<String> argv, byte[] input) {
        return argv.contains("--identifier=kha-snapshot") ? Program.ok(host.text(JOURNAL)) : Defaults.unknown(argv);
    }

    /** {@code bash FILE}, whose last line is {@code main FOLDER KEEP ..}. */
    static CommandAnswer run(SimulatedHost host, String file) {
        try {
            var lines = host.text(file).lines().toList();
            if (lines.isEmpty()) {
                throw new OpFailure(127, file + ": No such file or directory");
            }
            var words = UnitFile.words(lines.getLast());
            var etcdctl = words.subList(words.indexOf("etcdctl"), words.size() - 1);
            take(host, words.get(1), Integer.parseInt(words.get(2)), etcdctl);
            return Program.ok("");
        } catch (OpFailure e) {
            host.write(JOURNAL, e.getMessage() + "\n");
            return Program.failed(1, String.valueOf(e.getMessage()));
        }
    }

    private static void take(SimulatedHost host, String top, int keep, List<String> etcdctl) {
        var etcd = EtcdClusters.in(host.fleet());
        var restoring = host.file(Notes.RESTORE_BEGUN).exists();
        var member = etcd.at(Flags.value(etcdctl, "--endpoints"), host)
                .filter(at -> !at.member().learner
                        && etcd.hasQuorum(at.cluster())
                        && !at.cluster().alarms.containsValue("CORRUPT"));
        if (member.isEmpty() && restoring) {
            return;
        }
        var cluster = member.orElseThrow(() -> new OpFailure(1, "the member of etcd does not answer, or has no quorum"))
                .cluster();
        if (HostParts.of(host).files.full()) {
            throw new OpFailure(1, top + " has 0 MiB free, and 512 MiB are needed: make room there");
        }
        var time = host.now().truncatedTo(ChronoUnit.SECONDS);
        while (host.file(folder(top, time)).exists()) {
            time = time.plusSeconds(1);
        }
        var folder = folder(top, time);
        var identity = host.text(Notes.IDENTITY);
        var older = host.below(top).stream()
                .filter(path ->
                        path.endsWith("Z-timer/identity") && host.text(path).equals(identity))
                .sorted()
                .toList();
        HostParts.of(host).files.mkdir(top, "0700", "root:root");
        host.write(folder + "/identity", identity);
        Stream.of("backup.json", "rotations")
                .filter(name -> host.file(OWN + name).exists())
                .forEach(name -> host.write(folder + "/" + name, host.text(OWN + name)));
        var status =
                Stream.concat(etcdctl.stream(), Stream.of("endpoint", "status")).toList();
        host.write(
                folder + "/status",
                new EtcdctlProgram(etcd).run(host, status, new byte[0]).out());
        Snapshots.save(host, folder, cluster);
        older.stream()
                .limit(restoring ? 0 : Math.max(0, older.size() + 1 - keep))
                .forEach(path -> host.delete(path.replaceFirst("/identity$", "")));
    }

    private static String folder(String top, Instant time) {
        return top + "/" + time.toString().replaceAll("[-:]", "") + "-timer";
    }
}
