package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.examples.Lab;
import io.kha.internal.engine.CallLog;
import io.kha.internal.engine.Connections;
import io.kha.internal.engine.Engine;
import io.kha.internal.operations.ClusterJob;
import io.kha.internal.recipe.drift.DriftCheck;
import io.kha.internal.step.Source;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Recipe;
import io.kha.testing.ReleasedHosts;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that a released kha made are taken by this one: nothing is to be done on them, or what newer-kha.md names. */
class ReleasedHostsTest {
    /** What is other now on clusters of the first release. */
    private static final Set<String> CHANGES = Set.of(
            "endpoint/apiservers",
            "endpoint/keepalived",
            "endpoint/nginx",
            "etcd/guarded",
            "etcd/identity",
            "host/identity",
            "images/loaded",
            "network/bridge",
            "timer/set");

    private static final List<String> FILES = List.of(
            "kubeadm",
            "kubelet",
            "kubectl",
            "kube-apiserver.tar",
            "kube-controller-manager.tar",
            "kube-scheduler.tar",
            "kube-proxy.tar",
            "pause.tar",
            "coredns.tar",
            "etcd.tar",
            "nginx.tar");

    @ParameterizedTest
    @ValueSource(strings = {"1.20.2", "1.36.2"})
    void aClusterOfTheFirstReleaseStaysOrChangesAsSaid(String version, @TempDir Path files) throws Exception {
        var cluster = cluster(version, files);
        var hosts = new ReleasedHosts(cluster);
        var fleet = hosts.fleet();
        var api = new KubernetesApi();
        var recipe = Recipe.standard(api);
        try (var engine = new Engine(
                new Connections(fleet, Runnable::run, 4, "this test", new CallLog(List.of())),
                source(fleet),
                api,
                "test")) {
            var job = ClusterJob.apply(recipe, hosts.inventory(), Set.of());
            var plan = engine.plan(cluster, job);
            assertEquals(List.of(), plan.errors());
            var changes = new TreeSet<>(CHANGES);
            if (version.equals("1.36.2")) {
                changes.addAll(List.of("runtime/settings", "settings/stored"));
            } else {
                changes.add("rbac/admins");
            }
            assertEquals(changes, steps(plan), plan.diff());
            var outcome = engine.apply(plan, job, "this test", _ -> {}, _ -> {}, Cancellation.create());
            assertEquals(Outcome.Applied.class, outcome.getClass(), outcome.toString());
            var second = engine.plan(cluster, job);
            assertEquals(Set.of(), steps(second), second.diff());
        }
    }

    /** These files are the real kubeadm's. */
    @ParameterizedTest
    @ValueSource(strings = {"1.20.2", "1.36.2"})
    void itsFilesHaveNoDriftUntilTheyAreEdited(String version, @TempDir Path files) throws Exception {
        var cluster = cluster(version, files);
        var hosts = new ReleasedHosts(cluster);
        var fleet = hosts.fleet();
        try (var engine = new Engine(
                new Connections(fleet, Runnable::run, 4, "this test", new CallLog(List.of())),
                source(fleet),
                new KubernetesApi(),
                "test")) {
            Callable<List<String>> drift = () -> engine
                    .verify(
                            cluster,
                            hosts.inventory(),
                            List.of(new DriftCheck(Recipe.standard(null))),
                            List.of(),
                            all -> all)
                    .findings()
                    .stream()
                    .map(Diagnostic::what)
                    .toList();
            assertEquals(List.of(), drift.call());

            // Without the ConfigMaps only kha's own record can explain a value, as for a change of settings.
            for (var name : List.of("kubeadm-config", "kubelet-config", "kubelet-config-1.20")) {
                fleet.ask("DELETE", "/api/v1/namespaces/kube-system/configmaps/" + name, "", "");
            }
            var master = fleet.host("master-2");
            var manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
            var config = "/var/lib/kubelet/config.yaml";
            master.write(manifest, master.text(manifest).replaceFirst(".*--bind-address.*\n", ""));
            master.write(config, master.text(config).replace("rotateCertificates: true\n", ""));
            assertEquals(
                    List.of(
                            manifest + " is edited: --bind-address was removed by hand",
                            config + " is edited: rotateCertificates was removed by hand"),
                    drift.call());
        }
    }

    private static Set<String> steps(Plan plan) {
        return new TreeSet<>(plan.steps().stream().map(PlannedStep::id).toList());
    }

    /** The lab's, on which it was recorded. */
    private static Cluster cluster(String version, Path release) throws IOException {
        Files.writeString(release.resolve("image-names"), "k8s.gcr.io/etcd:3.4.13-0\n");
        var files = Files.createDirectory(release.resolve("files"));
        for (var file : FILES) { // the definition wants them to be there; what they were is in the inventory
            Files.writeString(files.resolve(file), "");
        }
        Map<String, String> env = new HashMap<>(Map.of(
                "LAB_VERSION", version,
                "LAB_RUNTIME", version.equals("1.20.2") ? "docker" : "containerd",
                "LAB_MASTERS", "192.168.60.71 192.168.60.72 192.168.60.73",
                "LAB_MASTER_NAMES", "master-1 master-2 master-3",
                "LAB_WORKERS", "192.168.60.81",
                "LAB_WORKER_NAMES", "worker-1",
                "LAB_VIP", "192.168.60.80",
                "LAB_INTERFACE", "eth0",
                "LAB_PROGRAMS", files.toString(),
                "LAB_IMAGES", files.toString()));
        return new Lab(env).cluster();
    }

    private static Source source(Transport fleet) {
        return new Source() {
            @Override
            public Instant now() {
                return fleet.clock().instant();
            }

            @Override
            public SecureRandom random() {
                return new SecureRandom();
            }

            @Override
            public KeyPair rsa() {
                try {
                    return KeyPairGenerator.getInstance("RSA").generateKeyPair();
                } catch (NoSuchAlgorithmException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }
}
