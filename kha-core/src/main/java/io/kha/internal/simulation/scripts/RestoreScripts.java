package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** kha's scripts that move a member's data in a restore. Called with the fleet's lock held. */
final class RestoreScripts {
    private static final String COPY = "/kha-former";

    private RestoreScripts() {}

    /** What {@code restore-swap DATA} does with the member's present data. */
    static void putAside(SimulatedHost host, String data) {
        var former = host.text(data + "/before-restore" + COPY);
        var kept = !former.isEmpty() && former.equals(host.text("/var/lib/kha/restore-former"));
        move(host, data + "/member", data + (kept ? "/undone-restore" : "/before-restore"));
    }

    /** {@code restore-undo DATA ID}. */
    static void undo(SimulatedHost host, String data, String id) {
        requireFolder(host, data);
        if (Processes.runs(host, "etcd") && host.file(data + "/member").exists()) {
            throw new OpFailure(1, "etcd runs again, as after a reboot");
        }
        Predicate<String> former = folder -> host.text(data + folder + COPY).startsWith("restore " + id + "\n");
        if (!former.test("/member")) {
            move(host, data + "/member", data + "/undone-restore");
            if (former.test("/before-restore")) {
                move(host, data + "/before-restore", data + "/member");
            }
        }
        host.delete(data + "/restored/member");
    }

    static void requireFolder(SimulatedHost host, String data) {
        if (!host.file(data + "/restored").exists()) {
            throw new OpFailure(1, data + "/restored is gone");
        }
    }

    /** {@code restore-alarms DATA}. */
    static void removeAlarms(SimulatedHost host, String data) {
        var prepared = host.text(data + "/restored/member").split("\n", 2);
        var snapshot = (ObjectNode) Json.read(prepared[1]);
        snapshot.remove("alarms");
        host.write(data + "/restored/member", prepared[0] + "\n" + snapshot);
    }

    /** {@code restore-write}. */
    static void write(SimulatedHost host) {
        var etcd = EtcdClusters.in(host.fleet());
        if (etcd.running().stream()
                .noneMatch(member -> member.host() == host
                        && etcd.hasQuorum(member.cluster())
                        && member.cluster().alarms.isEmpty())) {
            throw new OpFailure(1, "the restored etcd accepts no writes");
        }
    }

    /** Replaces a folder by another, if that exists. */
    static void move(SimulatedHost host, String from, String to) {
        if (host.file(from).isFile()) {
            host.delete(from); // the file that keeps a container from starting
        }
        if (!host.file(from).exists()) {
            return;
        }
        var files = HostParts.of(host).files;
        host.delete(to);
        for (var path : Lists.concat(List.of(from), host.below(from))) {
            var node = Objects.requireNonNull(files.node(path));
            var target = to + path.substring(from.length());
            if (files.isFile(path)) {
                files.write(target, node.mode(), node.owner(), node.bytes());
            } else {
                files.mkdir(target, node.mode(), node.owner());
            }
        }
        host.delete(from);
    }
}
