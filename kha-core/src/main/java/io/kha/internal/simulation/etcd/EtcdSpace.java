package io.kha.internal.simulation.etcd;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Optional;

/** The size of an etcd's database and its quota, and kha's scripts for them. Called with the fleet's lock held. */
public final class EtcdSpace {
    static final long EMPTY = 20480;

    private EtcdSpace() {}

    /** {@code etcdctl compact}, {@code defrag} and {@code alarm} at a member. */
    static CommandAnswer etcdctl(EtcdClusters clusters, EtcdClusters.Running at, List<String> words) {
        var cluster = at.cluster();
        if (words.get(0).equals("defrag")) {
            at.member().bytes = cluster.liveBytes + cluster.historyBytes;
            return Program.ok("Finished defragmenting etcd member\n");
        }
        if (!clusters.hasQuorum(cluster)) {
            return Program.failed(1, "Error: context deadline exceeded");
        }
        if (words.get(0).equals("compact")) {
            cluster.historyBytes = 0;
            return Program.ok("compacted revision " + words.get(1) + "\n");
        }
        var alarms = new StringBuilder();
        cluster.alarms.forEach((id, alarm) -> alarms.append("memberID:" + id + " alarm:" + alarm + " \n"));
        if (words.contains("disarm")) {
            cluster.alarms.clear();
            // The apiservers write all the time, so a member without room raises the alarm again at once.
            clusters.running(cluster).stream()
                    .filter(each -> each.member().bytes >= quota(each.host()))
                    .forEach(each -> cluster.alarms.put(each.member().id, "NOSPACE"));
        }
        return Program.ok(alarms.toString());
    }

    /** {@code stat -c %s FILE}. A member's database has its simulated size, also while the member is down. */
    public static CommandAnswer stat(SimulatedHost host, List<String> argv, byte[] input) {
        if (argv.size() != 4 || !argv.get(2).equals("%s")) {
            return Defaults.unknown(argv);
        }
        var path = argv.get(3);
        if (!host.file(path).isFile()) {
            return Program.failed(1, "stat: cannot statx '" + path + "': No such file or directory");
        }
        var size = Optional.of(host.text(path).strip())
                .filter(ids -> ids.matches("\\p{XDigit}{1,16} \\p{XDigit}{1,16}"))
                .flatMap(ids -> EtcdClusters.in(host.fleet())
                        .of(ids)
                        .map(it -> it.members.get(Long.parseUnsignedLong(ids.substring(ids.indexOf(' ') + 1), 16))))
                .map(member -> member.bytes);
        return Program.ok(size.orElse(host.file(path).size()) + "\n");
    }

    private static long quota(SimulatedHost host) {
        return Processes.of(host, "etcd").stream()
                .map(launch -> launch.flag("quota-backend-bytes"))
                .filter(flag -> flag.matches("[1-9][0-9]*"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(2L << 30);
    }

    /** The script {@code etcd-space}. */
    public static CommandAnswer makeRoom(SimulatedHost host, List<String> arguments) {
        var clusters = EtcdClusters.in(host.fleet());
        var at = clusters.running().stream()
                .filter(each -> each.host() == host && clusters.hasQuorum(each.cluster()))
                .findFirst()
                .orElseThrow(() -> new OpFailure(1, "Error: context deadline exceeded"));
        if (!at.cluster().isFull()) {
            return Program.ok("");
        }
        if (at.cluster().alarms.containsValue("CORRUPT")) {
            return Program.failed(1, "etcd's members have different data (alarm CORRUPT)");
        }
        if (arguments.size() == 1) {
            return etcdctl(clusters, at, List.of("alarm", "disarm"));
        }
        etcdctl(clusters, at, List.of("compact", "100"));
        if (HostParts.of(host).files.full()) {
            return Program.failed(1, arguments.get(1) + " has 0 MiB free: make room there");
        }
        etcdctl(clusters, at, List.of("defrag"));
        var size = at.member().bytes;
        var larger = ((2 * size >> 30) + 1) << 30;
        return size <= Long.parseLong(arguments.get(3))
                ? Program.ok("")
                : Program.failed(
                        1,
                        "etcd's data takes " + (size >> 20) + " MiB. Add quota-backend-bytes=" + larger + ", as in "
                                + arguments.get(4).replace("BYTES", String.valueOf(larger)));
    }
}
