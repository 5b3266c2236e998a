package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.Fleets;
import io.kha.fixtures.Hooks;
import io.kha.internal.step.Source;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Simulated hosts and a Kha with seeded random numbers, so that plans are the same in each run. */
abstract class WithSeededHosts {
    static final String PODS = "10.244.0.0/16";
    static final String ROCKY = "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n";
    static final String NETWORK =
            "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: calico-node, namespace: kube-system}}";
    static final Secret KEY = Secret.of("A".repeat(43) + "=");

    final Host m1 = Host.of("m1", "10.0.0.1");
    final Host m2 = Host.of("m2", "10.0.0.2");
    final Host m3 = Host.of("m3", "10.0.0.3");
    final Host w1 = Host.of("w1", "10.0.0.11");
    SimulatedFleet fleet = bareHosts();
    Kha kha = seeded(fleet, 41);

    /** One master and a worker, with kubeadm and external etcd. */
    Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(m1)
                    .workers(w1)
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel(PODS))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    @TempDir
    Path folder;

    private record Seeded(SimulatedFleet fleet, SecureRandom random) implements Source {
        @Override
        public Instant now() {
            return fleet.clock().instant();
        }

        @Override
        public KeyPair rsa() {
            return fleet.simulatedKey().orElseThrow();
        }
    }

    static Kha seeded(SimulatedFleet fleet, long seed) {
        return seeded(fleet, seed, Recipe.standard(new KubernetesApi()));
    }

    static Kha seeded(SimulatedFleet fleet, long seed, Recipe recipe) {
        Internals.seed(fleet, random(-seed));
        return Kha.over(
                fleet, o -> Hooks.source(o.executor(Runnable::run).recipe(recipe), new Seeded(fleet, random(seed))));
    }

    private static SecureRandom random(long seed) {
        try {
            var random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(seed);
            return random;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void close() {
        kha.close();
    }

    /** The plan of another definition, which is not kept. */
    Plan planWith(Consumer<Cluster.Builder> change, String... absent) {
        return kha.plan(cluster.with(change), Absent.hosts(absent));
    }

    /** Builds a cluster of which another test records the bring-up. */
    void given(Consumer<Cluster.Builder> change) {
        cluster = cluster.with(change);
        kha.apply(confirmed(kha.plan(cluster))).orThrow();
    }

    /** The same by a copy of hosts that tests share, for a definition that names no file. */
    void running(Consumer<Cluster.Builder> change) {
        cluster = cluster.with(change);
        use(Fleets.builtOnce(
                () -> {
                    var hosts = bareHosts();
                    try (var first = seeded(hosts, 41)) {
                        first.apply(confirmed(first.plan(cluster))).orThrow();
                    }
                    return hosts;
                },
                cluster));
    }

    /** Goes on with other hosts, and with other random numbers than those that have built them. */
    void use(SimulatedFleet other) {
        kha.close();
        fleet = other;
        kha = seeded(fleet, 42);
    }

    void use(Recipe recipe) {
        kha.close();
        kha = seeded(fleet, 42, recipe);
    }

    final SimulatedFleet bareHosts() {
        return SimulatedFleet.of(List.of(m1, m2, m3, w1));
    }

    Programs programs(String version) {
        for (var name : "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl flanneld"
                .split(" ")) {
            write(version + "/" + name, "#!/bin/sh\n# " + name + " " + version + "\n");
        }
        return Programs.folder(folder.resolve(version));
    }

    /** Writes a file into the test's folder. */
    Path write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes a backup, and plans its restore an hour later. */
    Plan restore() {
        return kha.planRestore(cluster, backup());
    }

    Backup backup() {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        fleet.advance(Duration.ofHours(1));
        return backup;
    }

    /** Applies a plan up to the first operation whose description has these words. */
    void interrupt(Plan plan, String words) {
        fleet.failAt(point -> point.op() != null && point.op().describe().contains(words), Fault.exit(1, "no room"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
    }

    void patch(String path, String body) {
        assertTrue(
                fleet.ask("PATCH", path, "application/merge-patch+json", body).found(), path);
    }

    void delete(String path) {
        assertTrue(fleet.ask("DELETE", path, "", "").found(), path);
    }
}
