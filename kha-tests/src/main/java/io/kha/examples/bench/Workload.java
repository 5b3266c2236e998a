package io.kha.examples.bench;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.Manifests;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.SshLogin;
import io.kha.cli.InProcess;
import io.kha.internal.bundle.BundleFile;
import io.kha.internal.bundle.Entry;
import io.kha.internal.bundle.Index;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.util.TextDigest;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An input of {@link CallsBench}: a definition that is drawn from a seed, and simulated hosts that get its cluster when a call first needs
 * them. For every ten workers it has a pool, a chart, a manifest, and two hosts with SSH settings of their own.
 */
final class Workload implements AutoCloseable {
    private final Path folder;
    private final Random random;
    private final int revisions;
    private int files;

    Cluster cluster;

    /** The cluster's definition. */
    final Path file;

    /** Half of the workers, in no order. */
    final List<Host> half;

    /** Hosts that the cluster does not have, as many as {@link #half}. */
    final List<Host> spare;

    /** When the measured part of the running call began. */
    Cost began = Cost.soFar();

    private @Nullable Running running;

    /** The cluster on simulated hosts, with a backup of it. */
    private record Running(SimulatedFleet fleet, Kha kha, Path backup) {}

    /** @param bulk the megabytes of one further manifest, or 0 */
    Workload(Path parent, long seed, int workers, int revisions, int bulk) throws IOException {
        this.folder = Files.createTempDirectory(parent, "input");
        this.random = new Random(seed);
        this.revisions = revisions;
        var hosts = new ArrayList<>(Hosts.range("10.0.1.1", workers + workers / 2).stream()
                .map(host -> Host.of(word(), host.address()))
                .toList());
        Collections.shuffle(hosts, random);
        var own = List.copyOf(hosts.subList(0, workers));
        spare = List.copyOf(hosts.subList(workers, hosts.size()));
        half = drawn(own, workers / 2);
        var pooled = drawn(own, workers / 2);
        var pools = new ArrayList<Pool>();
        var addons = new ArrayList<Addon>();
        for (int i = 0; i < workers / 10; i++) {
            pools.add(Pool.named(word())
                    .hosts(pooled.subList(5 * i, 5 * i + 5))
                    .labels(Map.of("example.org/rack", word()))
                    .ssh(it -> it.user(word())));
            addons.add(chart());
            addons.add(Manifests.of(word(), written("objects.yaml", objects(5, 20))));
        }
        if (bulk > 0) {
            addons.add(Manifests.of(word(), written("bulk.yaml", objects(20 * bulk, 1650))));
        }
        var logins = new HashMap<String, SshLogin>();
        drawn(own, workers / 5)
                .forEach(host -> logins.put(host.name(), SshLogin.defaults().user(word())));
        var helm = written("helm", "#!/bin/sh\n");
        file = fresh("cluster.yaml");
        cluster = Cluster.builder("bench")
                .kubernetes("1.36.2")
                .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                .endpoint(Endpoint.vip("10.0.0.10"))
                .network(Cni.flannel("100.64.0.0/10"))
                .workers(own)
                .pools(pools)
                .ssh(it -> it.hosts(logins))
                .addons(Addons.none().add(addons).helm(helm))
                .programs(Programs.apt(it -> it.uri("https://packages.example.org/k8s")))
                .build();
        Files.writeString(file, Definition.toYaml(cluster));
    }

    /** Leaves what the call has done so far out of its cost. */
    <T> T prepared(T value) {
        began = Cost.soFar();
        return value;
    }

    String word() {
        return random.ints(10, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    private List<Host> drawn(List<Host> hosts, int count) {
        var all = new ArrayList<>(hosts);
        Collections.shuffle(all, random);
        return List.copyOf(all.subList(0, count));
    }

    /** A path that does not exist yet. */
    Path fresh(String name) {
        return folder.resolve(files++ + "-" + name);
    }

    Path written(String name, String text) throws IOException {
        return Files.writeString(fresh(name), text);
    }

    private Chart chart() throws IOException {
        var name = word();
        var templates = Files.createDirectories(folder.resolve(name).resolve("templates"));
        Files.writeString(
                templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
        Files.writeString(templates.resolve("all.yaml"), objects(5, 20));
        return Chart.of(name, folder.resolve(name)).namespace(name).values("password: " + word());
    }

    /** A Secret, and ConfigMaps with so many lines of 30 characters. */
    private String objects(int count, int lines) {
        var head = "---\napiVersion: v1\nkind: %s\nmetadata: {name: %s}\n";
        var text = new StringBuilder(head.formatted("Secret", word()) + "stringData: {token: " + word() + "}\n");
        for (int i = 0; i < count; i++) {
            text.append(head.formatted("ConfigMap", word())).append("data:\n  settings: |\n");
            for (int line = 0; line < lines; line++) {
                text.append("    ").append(word()).append(" = /").append(word()).append(";\n");
            }
        }
        return text.toString();
    }

    String[] names() {
        return half.stream().map(Host::name).toArray(String[]::new);
    }

    /** An Ansible inventory with a twentieth of the workers, because the pod network of {@code kha init} has room for 256 nodes. */
    Path inventory() throws IOException {
        var workers = half.subList(0, half.size() / 10);
        return prepared(written("hosts.ini", group("masters", cluster.masters()) + group("workers", workers)));
    }

    private static String group(String name, List<Host> hosts) {
        return hosts.stream()
                .map(host -> host.name() + " ansible_host=" + host.address() + "\n")
                .collect(Collectors.joining("", "[" + name + "]\n", ""));
    }

    /** A bundle with a manifest for each add-on. */
    Path bundle() throws IOException {
        var entries = new ArrayList<Entry>();
        var contents = new HashMap<String, Path>();
        for (var addon : cluster.addons().all()) {
            var text = objects(5, 20);
            var digest = TextDigest.of(text);
            entries.add(
                    new Entry(Entry.Kind.MANIFEST, "https://example.org/" + addon.name(), "", text.length(), digest));
            contents.put(digest, written("manifest.yaml", text));
        }
        var index = new Index(cluster.kubernetes(), Artifacts.ARCHITECTURES, entries, List.of(), Map.of(), List.of());
        var bundle = fresh("bundle");
        try (var out = Files.newOutputStream(bundle)) {
            BundleFile.write(index, contents, out);
        }
        return prepared(bundle);
    }

    /** The cluster with binaries as units, which need no download. */
    Cluster asUnits(Binaries binaries) throws IOException {
        var programs = Files.createDirectory(fresh("programs"));
        for (var name : "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl flanneld"
                .split(" ", -1)) {
            Files.writeString(programs.resolve(name), "#!/bin/sh\n");
        }
        return prepared(cluster.with(c -> c.programs(Programs.folder(programs)).binaries(binaries)));
    }

    /** The same with external CAs, whose certificates are those of the running cluster. */
    Cluster signedOutside() throws IOException {
        var signed = fresh("signed");
        var master = fleet().host(cluster.masters().getFirst().name());
        for (var ca : Map.of("cluster", "ca", "etcd", "etcd/ca", "front-proxy", "front-proxy-ca")
                .entrySet()) {
            Files.writeString(
                    Files.createDirectories(signed.resolve(ca.getKey())).resolve("ca.crt"),
                    master.text("/etc/kubernetes/pki/" + ca.getValue() + ".crt"));
        }
        return asUnits(Binaries.units().signedIn(signed));
    }

    /** Changes a setting of every host, in the cluster and in its file. */
    Cluster changed() throws IOException {
        running();
        cluster = revised(cluster);
        Files.writeString(file, Definition.toYaml(cluster));
        return prepared(cluster);
    }

    private Cluster revised(Cluster before) {
        return before.with(c ->
                c.system(it -> it.sysctl(Map.of("fs.file-max", "" + random.nextInt(1 << 20, 1 << 30)))));
    }

    Kha kha() {
        return running().kha;
    }

    SimulatedFleet fleet() {
        return running().fleet;
    }

    Path backup() {
        return running().backup;
    }

    KeptSnapshot snapshot() {
        if (kha().snapshots(cluster).isEmpty()) { // a restore keeps one
            kha().apply(kha().planRestore(cluster, Backup.at(backup()))).orThrow();
        }
        return prepared(kha().snapshots(cluster).getFirst());
    }

    /** Earlier revisions have only the masters, or the history would grow with the square of the size. The last of them has the add-ons. */
    private Running running() {
        if (running == null) {
            var fleet = SimulatedFleet.of(cluster);
            var kha = Kha.over(new Uncounted(fleet));
            var masters = cluster.with(c -> c.pools().workers(List.of()));
            var bare = masters.with(c -> c.addons(Addons.none()));
            for (int left = revisions - 1; left >= 0; left--) {
                kha.apply(kha.plan(left == 0 ? cluster : left == 1 ? masters : revised(bare)))
                        .orThrow();
            }
            var backup = fresh("backup");
            kha.backup(cluster, Backup.at(backup));
            running = prepared(new Running(fleet, kha, backup));
        }
        running.fleet.forget();
        return running;
    }

    /** Runs a command on the running cluster. */
    void onHosts(String line, Object... more) {
        run(
                fleet(),
                line + " --file",
                Stream.concat(Stream.of(file), Stream.of(more)).toArray());
    }

    /** Runs a command that needs no cluster. */
    void offline(String line, Object... more) {
        run(SimulatedFleet.of(List.of()), line, more);
    }

    void run(SimulatedFleet fleet, String line, Object... more) {
        var words =
                Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more).map(Object::toString));
        InProcess.run(new Uncounted(fleet), folder, words.toArray(String[]::new));
    }

    /** Drops the hosts. A later call gets new ones. */
    @Override
    public void close() {
        if (running != null) {
            running.kha.close();
            running = null;
        }
    }
}
