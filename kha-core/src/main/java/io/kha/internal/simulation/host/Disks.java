package io.kha.internal.simulation.host;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Disks that can be read but not written. Their state is in the host's files, so a fleet in a directory keeps it. */
public final class Disks {
    private static final String MOUNTS = "/proc/mounts";
    private static final String STALLED = "/run/simulated-stall";

    private Disks() {}

    /** Lets writes hang until {@link #resume} or a boot: the etcd member commits nothing, and locks and operations time out. */
    public static void stall(SimulatedHost host) {
        host.write(STALLED, "");
    }

    public static void resume(SimulatedHost host) {
        host.delete(STALLED);
    }

    public static boolean isStalled(SimulatedHost host) {
        return HostParts.of(host).files.isFile(STALLED);
    }

    /** Lets writes below a directory fail until {@code mount -o remount,rw DIRECTORY}. */
    public static void makeReadOnly(SimulatedHost host, String directory) {
        host.write(MOUNTS, host.text(MOUNTS) + readOnlyLine(directory));
    }

    public static boolean canWrite(SimulatedHost host, String path) {
        return !isStalled(host) && readOnlyMount(HostParts.of(host).files, path).isEmpty();
    }

    static CommandAnswer mount(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 4 || !argv.get(2).equals("remount,rw")) {
            return Defaults.unknown(argv);
        }
        host.write(MOUNTS, host.text(MOUNTS).replace(readOnlyLine(argv.get(3)), ""));
        return Program.ok("");
    }

    /** What kha's {@code disk-faults} prints. */
    public static String faults(SimulatedHost host, List<String> directories) {
        var readOnly = directories.stream()
                .flatMap(directory -> readOnlyMount(HostParts.of(host).files, directory).stream()
                        .map(mount -> "read-only\t" + directory + "\t" + mount + "\n"));
        var stalled = Stream.of("etcd", "kubelet")
                .filter(program -> isStalled(host) && Processes.runs(host, program))
                .map(program -> "blocked\t" + program + "\n");
        var devices = directories.stream().filter(_ -> isStalled(host)).map(it -> "stalled\t" + it + "\n");
        return Stream.of(stalled, readOnly, devices).flatMap(it -> it).collect(Collectors.joining());
    }

    /** The read-only mount that a path is on. */
    private static Optional<String> readOnlyMount(Files files, String path) {
        var mounts = files.text(MOUNTS);
        return mounts.isEmpty()
                        || path.startsWith("/proc/")
                        || Files.VOLATILE.stream().anyMatch(path::startsWith)
                ? Optional.empty()
                : mounts.lines()
                        .map(line -> line.split(" ", -1))
                        .filter(words -> words.length > 3 && words[3].matches("ro(,.*)?"))
                        .map(words -> words[1])
                        .filter(mount -> mount.equals("/") || (path + "/").startsWith(mount + "/"))
                        .findFirst();
    }

    static void requireWritable(Files files, String path) {
        if (readOnlyMount(files, path).isPresent()) {
            throw new OpFailure(1, path + ": Read-only file system");
        }
    }

    private static String readOnlyLine(String directory) {
        return "/dev/vda1 " + directory + " ext4 ro 0 0\n";
    }
}
