package io.kha.internal.render;

import io.kha.Cluster;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The drop-in that keeps a member from starting without the data that it has had. It belongs to the unit that starts the member, so neither
 * the member's unit nor its container or manifest changes, and nothing restarts.
 */
public final class EtcdGuard {
    /** The name under which the check runs. Its arguments are the folder that has to have data, then the files that say so. */
    public static final String NAME = "kha-etcd-data";

    /** Docker starts the containers itself, and must not wait for one of them. */
    public static final String DOCKER = "docker.service";

    private static final String DUE = "data=$1; shift; for file; do [ -e \"$file\" ] || exit 0; done; ";
    private static final String MISSING = "echo \"etcd has had data on this host, but $data has none: mount its disk\"";

    /** etcd itself goes by its write-ahead log. systemd tries again, so mounting the disk is enough. */
    private static final String FAIL =
            DUE + "set -- \"$data\"/*.wal; [ -e \"$1\" ] || { " + MISSING + " >&2; exit 1; }";

    /** etcd ends where its folder is a file. A disk that is mounted hides the file from the container's next start. */
    private static final String BLOCK =
            DUE + "[ -e \"$data\" ] || { mkdir -p \"${data%/*}\" && " + MISSING + " >\"$data\"; }";

    private EtcdGuard() {}

    /** The path of a unit's drop-in. */
    public static String path(String unit) {
        return "/etc/systemd/system/" + unit + ".d/20-" + NAME + ".conf";
    }

    /**
     * The text of a unit's drop-in.
     *
     * @param signs the files that all exist on a host whose member has had data
     */
    public static String text(String unit, Cluster cluster, List<String> signs) {
        var docker = unit.equals(DOCKER);
        var member = cluster.etcd().dataDir() + "/member";
        var data = docker ? member : cluster.etcd().extraArgs().getOrDefault("wal-dir", member + "/wal");
        return "# Written by kha. Without its data, etcd would form a new, empty cluster.\n[Service]\nExecStartPre="
                + (docker ? "-" : "")
                + Stream.concat(Stream.of("/bin/sh", "-c", docker ? BLOCK : FAIL, NAME, data), signs.stream())
                        .map(SystemdText::argument)
                        .collect(Collectors.joining(" "))
                + "\n";
    }
}
