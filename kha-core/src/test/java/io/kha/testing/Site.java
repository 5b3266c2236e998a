package io.kha.testing;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.internal.render.EtcdGuard;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdCluster;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts h1 to h8, on which teams make clusters that are all called "prod". Each call is that of a controller that starts anew. */
final class Site {
    static final String DATA = "/var/lib/etcd";
    static final List<String> NAMES =
            IntStream.rangeClosed(1, 8).mapToObj(i -> "h" + i).toList();

    final SimulatedFleet fleet = SimulatedFleet.of(hosts(NAMES));
    private final Map<String, Map<String, String>> unmounted = new TreeMap<>();
    private final Consumer<Kha.Builder> options;
    private final Path folder;
    private int controllers;

    Site(Path folder) {
        this(folder, _ -> {});
    }

    Site(Path folder, Consumer<Kha.Builder> options) {
        this.folder = folder;
        this.options = options;
    }

    static List<Host> hosts(Collection<String> names) {
        return names.stream()
                .map(name -> Host.of(name, "10.0.0." + name.substring(1)))
                .toList();
    }

    /** A definition whose hosts are given as "h1 h2", with a VIP of the team's own. */
    static Cluster cluster(int team, String masters, String workers) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(hosts(words(masters)))
                        .workers(hosts(words(workers)))
                        .endpoint(Endpoint.vip("10.0.0.8" + team).on("eth0"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    static List<String> words(String names) {
        return Stream.of(names.split(" ")).filter(name -> !name.isEmpty()).toList();
    }

    <T> T with(Function<Kha, T> call) {
        try (var kha = new Lab(cluster(0, "h1", ""), fleet).kha(fleet, ++controllers, options)) {
            return call.apply(kha);
        }
    }

    Plan plan(Cluster cluster) {
        return with(kha -> kha.plan(cluster));
    }

    /** Applies a plan, which has to work, and returns it. */
    Plan apply(Function<Kha, Plan> planning) {
        return with(kha -> {
            var plan = planning.apply(kha);
            kha.apply(confirmed(plan)).orThrow();
            return plan;
        });
    }

    Plan apply(Cluster cluster) {
        return apply(kha -> kha.plan(cluster));
    }

    /** Kills an apply after the first matching operation, and lets its locks lapse. */
    void applyUntil(Cluster cluster, Predicate<Point> where) {
        fleet.killAt(where);
        assertThrows(Killed.class, () -> apply(cluster));
        fleet.clearFailures();
        fleet.advance(Duration.ofMinutes(5));
    }

    String findings(Cluster cluster) {
        return with(kha -> kha.verify(cluster).findings().toString());
    }

    Backup newFile() {
        return Backup.at(folder.resolve(++controllers + ".backup"));
    }

    Backup backup(Cluster cluster) {
        var file = newFile();
        with(kha -> kha.backup(cluster, file));
        return file;
    }

    /** The objects that a host's apiserver serves; empty if it serves none. */
    Optional<ApiObjects> served(String master) {
        return fleet.locked(() -> ApiServers.in(fleet).all().stream()
                .filter(server -> server.host().name().equals(master))
                .map(server -> server.etcd().objects)
                .findFirst());
    }

    static void create(ApiObjects objects, String name) {
        objects.put(ApiPath.of("/api/v1/namespaces/default/configmaps/" + name), Json.object());
    }

    static Set<String> names(ApiObjects objects) {
        return objects.list("configmaps", "default").stream()
                .map(map -> map.at("/metadata/name").asString())
                .filter(name -> !name.equals("kube-root-ca.crt")) // which every namespace has
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The etcd whose data is on a host's disk, mounted or not. */
    Optional<EtcdCluster> stored(String name) {
        var database = DATA + "/member/snap/db";
        return EtcdClusters.in(fleet)
                .of(
                        unmounted.containsKey(name)
                                ? unmounted.get(name).getOrDefault(database, "")
                                : fleet.host(name).text(database));
    }

    /** The hosts lose power together, and come up without the disk that has etcd's data. */
    void bootWithoutDisk(Collection<String> names) {
        names.forEach(name -> fleet.crash(fleet.host(name)));
        for (var name : names) {
            var host = fleet.host(name);
            unmounted.computeIfAbsent(
                    name,
                    _ -> host.below(DATA).stream()
                            .filter(path -> host.file(path).isFile())
                            .collect(Collectors.toMap(path -> path, host::text)));
            host.delete(DATA + "/member");
        }
        names.forEach(name -> fleet.boot(fleet.host(name)));
    }

    boolean isClaimed(Host host) {
        return fleet.host(host.name()).file("/var/lib/kha/cluster").exists();
    }

    /** Forgets the disks of hosts that were reset, or have got other data meanwhile. */
    void discardUnusedDisks() {
        unmounted
                .keySet()
                .removeIf(name ->
                        !fleet.host(name).file("/var/lib/kha/etcd-formed").exists()
                                || fleet.host(name).file(DATA + "/member/snap").exists());
    }

    boolean isUnmounted(String name) {
        return unmounted.containsKey(name);
    }

    void mount(String name) {
        var host = fleet.host(name);
        host.delete(DATA);
        host.mkdir(DATA);
        unmounted.remove(name).forEach(host::write);
    }

    /** The host is installed anew, with empty disks. */
    void reinstall(String name) {
        var host = fleet.host(name);
        fleet.crash(host);
        unmounted.remove(name);
        Stream.of("kha-etcd", "kha-nginx").forEach(HostParts.of(host).containers::remove);
        Stream.of("/etc/kubernetes", "/etc/kha", "/etc/cni/net.d", "/var/lib/kha", "/var/lib/kubelet", DATA)
                .forEach(host::delete);
        host.below("/etc/systemd/system").stream()
                .filter(path -> path.contains("kha"))
                .forEach(host::delete);
        host.write("/etc/hosts", "127.0.0.1 localhost\n");
        host.parts().runs.forget();
        fleet.boot(host);
    }

    /** Takes from all hosts what earlier releases did not leave. */
    void asReleased() {
        for (var host : fleet.hosts()) {
            Stream.of("/var/lib/kha/identity", DATA + "/member/kha-identity").forEach(host::delete);
            host.below("/etc/systemd/system").stream()
                    .filter(path -> path.contains(EtcdGuard.NAME))
                    .forEach(host::delete);
            if (host.file("/var/lib/kha/etcd-formed").exists()) {
                host.write("/var/lib/kha/etcd-formed", "");
            }
            host.parts().units.reload();
        }
    }
}
