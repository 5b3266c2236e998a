package io.kha.testing;

import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import java.util.List;

/**
 * What {@code reset-scope.sh} finds. A simulated host's mounts are the lines of its file {@code /proc/mounts}; links and the sources of
 * bind mounts are not simulated. Called with the fleet's lock held.
 */
final class ResetMounts {
    private ResetMounts() {}

    static CommandAnswer survey(SimulatedHost host, String data) {
        var mounted = points(host, "/proc/mounts");
        var said = new StringBuilder();
        var going = List.of(
                data + "/member",
                "/etc/kubernetes",
                "/etc/kha",
                "/var/lib/cni",
                "/var/log/pods",
                "/var/lib/kha/backups");
        mounted.stream()
                .filter(point -> going.stream().anyMatch(path -> inside(point, path)))
                .forEach(point -> said.append("mount " + point + "\n"));
        var member = host.file("/var/lib/kha/etcd-formed").exists()
                || host.file(StaticPods.FOLDER + "/etcd.yaml").exists();
        if (member && host.file(data + "/member").kind() != FileState.Kind.DIRECTORY) {
            said.append("absent " + data + "\n");
            points(host, "/etc/fstab").stream()
                    .filter(point -> inside(data, point) && !mounted.contains(point))
                    .forEach(point -> said.append("unmounted " + point + "\n"));
        }
        return Program.ok(said.toString());
    }

    /** What the script {@code reset} checks before it changes anything. */
    static void check(SimulatedHost host, List<String> arguments) {
        var found = survey(host, arguments.get(0)).out();
        if (found.lines()
                .anyMatch(line -> line.startsWith("mount ") || line.startsWith("absent ") && arguments.size() == 3)) {
            throw new OpFailure(1, "nothing was deleted: " + found);
        }
    }

    private static List<String> points(SimulatedHost host, String table) {
        return host.text(table)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\\s+", -1))
                .filter(fields -> fields.length > 1 && !fields[1].equals("/"))
                .map(fields -> fields[1])
                .toList();
    }

    private static boolean inside(String path, String folder) {
        return (path + "/").startsWith(folder + "/");
    }
}
