package io.kha.internal.simulation.scripts;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdCluster;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.etcd.EtcdSettings;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.util.Gzip;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.node.ObjectNode;

/** kha's scripts for backups. A simulated snapshot is JSON, with etcd's checksum at its end. Called with the fleet's lock held. */
final class Snapshots {
    private Snapshots() {}

    /** {@code snapshot take|remove FOLDER ..}. */
    static void take(SimulatedHost host, List<String> arguments) {
        var folder = arguments.get(1);
        host.delete(folder);
        if (arguments.get(0).equals("take")) {
            save(host, folder, asked(host, Flags.value(arguments, "--endpoints")));
        }
    }

    private static EtcdCluster asked(SimulatedHost host, String urls) {
        var etcd = EtcdClusters.in(host.fleet());
        return Stream.of(urls.split(" "))
                .flatMap(url -> etcd.at(url, host).stream())
                .map(EtcdClusters.Running::cluster)
                .filter(etcd::hasQuorum)
                .findFirst()
                .orElseThrow(() -> new OpFailure(1, "context deadline exceeded"));
    }

    /** {@code snapshot-replay FOLDER DATA ..}. All members share their objects, so one that fell behind gives those of the others. */
    static void replay(SimulatedHost host, List<String> arguments) {
        var member = arguments.get(1) + "/member";
        var cluster = EtcdClusters.in(host.fleet())
                .onDisk(host, member)
                .orElseThrow(() -> new OpFailure(1, "etcd does not start on a copy of " + member));
        // A real database has its members' IDs, so this one differs from a backup that it was restored from.
        save(host, arguments.get(0), cluster, Json.object().put("cluster", cluster.id));
    }

    /** {@code snapshot-keep FOLDER OPERATION PREFIX ABOUT OLD OPTIONAL MEMBERS KEY..}. */
    static void keep(SimulatedHost host, List<String> arguments, String script) {
        var top = arguments.get(0);
        var command = script.lines()
                .filter(line -> line.startsWith("etcdctl() {"))
                .findFirst()
                .orElseThrow()
                .replace("'", "");
        var words = List.of(command.split(" "));
        for (var word : words) {
            if (word.matches("/usr/(local/)?bin/etcdctl") && !HostParts.of(host).hasProgram(word)
                    || word.matches("--(cacert|cert|key)=.*")
                            && !host.file(word.substring(word.indexOf('=') + 1)).isFile()) {
                throw new OpFailure(1, word + ": No such file or directory");
            }
        }
        var cluster = asked(host, arguments.get(6));
        save(host, named(host, arguments, 7), cluster);
        Stream.of(arguments.get(4).split(" "))
                .filter(old -> !old.isEmpty())
                .forEach(old -> host.delete(top + "/" + old));
    }

    /** {@code snapshot-rescue FOLDER OPERATION PART ABOUT KEY..}. */
    static void rescue(SimulatedHost host, List<String> arguments, String script) {
        var data = script.replace("'", "")
                .split("set -- " + arguments.get(2) + " ", 2)[1]
                .split(" ", 2)[0];
        replay(host, List.of(named(host, arguments, 4), data));
    }

    /** Makes the folder of a kept snapshot, with all but etcd's data. */
    private static String named(SimulatedHost host, List<String> arguments, int firstKey) {
        var top = arguments.get(0);
        var folder = top + "/"
                + host.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "") + "-" + arguments.get(1);
        HostParts.of(host).files.mkdir(top, "0700", "root:root");
        for (var key : arguments.subList(firstKey, arguments.size())) {
            host.write(
                    folder + "/keys" + key,
                    "0600",
                    "root:root",
                    Objects.requireNonNull(HostParts.of(host).files.node(key)).bytes());
        }
        host.write(folder + "/backup.json", arguments.get(3) + "\n");
        return folder;
    }

    /** {@code sh -c .. etcd-log MEMBER}. */
    static CommandAnswer log(SimulatedHost host, String member) {
        var etcd = EtcdClusters.in(host.fleet());
        return etcd.onDisk(host, member)
                .flatMap(cluster -> etcd.logEnd(cluster, host, member)
                        .map(index -> Program.ok("2 " + index + " 2 " + index + " 0 0 0.wal\n"
                                + Long.toUnsignedString(cluster.id) + "\n")))
                .orElseGet(() -> Program.failed(1, "cd: can't cd to " + member + "/wal"));
    }

    static void save(SimulatedHost host, String folder, EtcdCluster cluster) {
        save(host, folder, cluster, Json.object());
    }

    private static void save(SimulatedHost host, String folder, EtcdCluster cluster, ObjectNode all) {
        host.write(
                folder + "/nodes",
                cluster.objects.all().values().stream()
                        .filter(object -> asText(object.path("kind")).equals("Node"))
                        .map(node -> asText(node.at("/metadata/name")) + "\n")
                        .sorted()
                        .collect(Collectors.joining()));
        all.putObject("objects").setAll(cluster.objects.all());
        cluster.keys.forEach(all.putObject("keys")::put);
        var alarms = all.putObject("alarms");
        cluster.alarms.forEach((member, alarm) -> alarms.put(member.toString(), alarm));
        var data = Json.sorted(all).getBytes(StandardCharsets.UTF_8);
        var bytes = Gzip.of(data, HexFormat.of().parseHex(Digests.sha256(data)));
        int count = 0;
        for (int at = 0; at < bytes.length; at += 1000) {
            host.write(
                    folder + String.format(Locale.ROOT, "/%06d", count++),
                    "0600",
                    "root:root",
                    Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + 1000)));
        }
        host.write(folder + "/count", count + "\n");
    }

    /** {@code restore-prepare DATA FILE BYTES FLAG..}. */
    static void prepare(SimulatedHost host, List<String> arguments) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(
                Objects.requireNonNull(HostParts.of(host).files.node(arguments.get(1)))
                        .bytes()))) {
            var data = database(in);
            host.write(
                    arguments.get(0) + "/restored/member",
                    String.join(" ", arguments) + "\n" + new String(data, 0, data.length - 32, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new OpFailure(1, "gzip: " + e.getMessage());
        }
        host.delete(arguments.get(1));
    }

    /** A simulated database is JSON; etcd's own begins with zeros. */
    static byte[] database(InputStream in) throws IOException {
        var data = in.readAllBytes();
        if (data.length > 0 && data[0] == 0) {
            throw new OpFailure(
                    1, "simulated hosts cannot read the database of a real etcd: use real hosts for this backup");
        }
        return data;
    }

    /** {@code restore-swap DATA}. */
    static void swap(SimulatedHost host, String data) {
        RestoreScripts.requireFolder(host, data);
        var prepared = host.text(data + "/restored/member").split("\n", 2);
        if (prepared.length < 2) {
            return;
        }
        if (Processes.runs(host, "etcd")) {
            throw new IllegalStateException("the data of a running member is replaced on " + host);
        }
        RestoreScripts.putAside(host, data);
        var argv = List.of((prepared[0] + " --data-dir=" + data).split(" "));
        var cluster = EtcdClusters.in(host.fleet())
                .restored(host, EtcdSettings.of(new Launch("etcdutl", argv, Map.of(), Map.of(), false)));
        var all = Json.read(prepared[1]);
        all.path("objects")
                .properties()
                .forEach(each -> cluster.objects.restore(each.getKey(), (ObjectNode) each.getValue()));
        all.path("keys").properties().forEach(each -> cluster.keys.put(each.getKey(), asText(each.getValue())));
        all.path("alarms")
                .properties()
                .forEach(each -> cluster.alarms.put(Long.valueOf(each.getKey()), asText(each.getValue())));
        host.delete(data + "/restored/member");
    }
}
