package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Manifests;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The order of work of each recipe, compared with {@code src/test/resources/plans/order}. Plans do not show what a step waits for, so a lost
 * wait would otherwise be seen only as a rare race. After a deliberate change, {@code -Dkha.record=true} writes the files again.
 */
class RecordedOrderTest {
    private static final String PODS = "10.244.0.0/16";
    private static final String OBJECT = "{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: default}}";

    private final Host m1 = Host.of("m1", "10.0.0.1");
    private final Host m2 = Host.of("m2", "10.0.0.2");
    private final Host m3 = Host.of("m3", "10.0.0.3");
    private final Host w1 = Host.of("w1", "10.0.0.11");
    private final Cluster external = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(m1, m2, m3)
                    .workers(w1)
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel(PODS))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final Cluster full = external.with(c -> c.etcd(Etcd.external().members(Host.of("e1", "10.0.0.21")))
            .pools(Pool.named("gpu").hosts(List.of(Host.of("p1", "10.0.0.31"))).kubelet(Map.of("maxPods", 30)))
            .leaving(List.of(Host.of("gone", "10.0.0.41")))
            .hardening(Hardening.cis())
            .kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "=")))
            .pki(p -> p.kubeletServingCertificates(true))
            .images(i -> i.mirror("docker.io", "https://mirror.example.org"))
            .maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1))))
            .network(Cni.chart(PODS, Chart.of("net", "oci://example.org", "net", "1.0.0")))
            .cloudProvider(
                    CloudProvider.external().controller(Chart.of("cloud", "oci://example.org", "cloud", "1.0.0")))
            .addons(Addons.of(Chart.of("shop", "oci://example.org", "shop", "1.0.0"), Manifests.of("web", OBJECT)))
            .downloads(d -> d));
    private final Recipe standard = Recipe.standard(new KubernetesApi());
    private final List<String> lines = new ArrayList<>();

    private OrderText text;

    @BeforeEach
    void layouts(@TempDir Path folder) throws IOException {
        for (var name : "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl flanneld"
                .split(" ")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n");
        }
        var programs = Programs.folder(folder);
        var all = new LinkedHashMap<String, Cluster>();
        all.put("external", external);
        all.put("stacked", external.with(c -> c.etcd(Etcd.stacked())));
        all.put("binaries", external.with(c -> c.programs(programs).binaries(Binaries.units())));
        all.put("docker", external.with(c -> c.kubernetes("1.19.16")));
        all.put("1.7", external.with(c -> c.kubernetes("1.7.0")));
        all.put(
                "flanneld",
                external.with(c -> c.kubernetes("1.7.0")
                        .programs(programs)
                        .binaries(Binaries.units().environmentFiles().flanneld("0.14.0"))));
        all.put(
                "existing",
                external.with(c -> c.endpoint(Endpoint.nodeProxy())
                        .etcd(Etcd.existing(e -> e.endpoints("https://10.0.0.51:2379")))));
        all.put("full", full);
        text = new OrderText(all);
    }

    private void section(String title, List<String> section) {
        lines.add("== " + title);
        lines.addAll(section);
    }

    private void compare(String file) throws IOException {
        Recording.check(Path.of("src/test/resources/plans/order", file + ".txt"), lines);
    }

    @Test
    void standardRecipe() throws IOException {
        section("with the API", text.of(standard));
        compare("standard");
    }

    @Test
    void variantsOfTheStandardRecipe() throws IOException {
        section("without the API", text.beside(standard, Recipe.standard(null)));
        section("with the add-ons of the layout full", text.beside(standard, Internals.withAddons(standard, full)));
        compare("variants");
    }

    @Test
    void resetsAndRequests() throws IOException {
        section("reset of the cluster", text.of(Internals.resetOfCluster()));
        section("reset of w1 and m3", text.of(Internals.resetOf(List.of(w1, m3))));
        section("certificate requests", text.of(Internals.requests()));
        compare("resets-and-requests");
    }

    @Test
    void rotation() throws IOException {
        for (var stage : Rotation.values()) {
            section(stage.toString(), text.of(Internals.rotation(stage)));
        }
        compare("rotation");
    }

    @Test
    void restores() throws IOException {
        Internals.restores(standard).forEach((name, recipe) -> section(name, text.beside(standard, recipe)));
        compare("restores");
    }

    @Test
    void stepsThatAreLeftOut() throws IOException {
        section("with the API", leftOut(standard));
        section("without the API", leftOut(Recipe.standard(null)));
        compare("without");
    }

    /** Tries {@link Recipe#without} for each step. Where it is allowed, the other steps lose their waits for that one, and nothing else. */
    private static List<String> leftOut(Recipe recipe) {
        var result = new ArrayList<String>();
        for (var id : OrderText.ids(recipe)) {
            var others = recipe.placements().stream()
                    .filter(it -> !it.step().id().equals(id))
                    .toList();
            Recipe rest;
            try {
                rest = recipe.without(id);
            } catch (IllegalArgumentException _) {
                assertThrows(IllegalArgumentException.class, () -> Recipe.of(others), id);
                result.add(id + ": refused");
                continue;
            }
            assertEquals(waits(recipe, id), waits(rest, ""), "without " + id);
            assertEquals(waits(rest, ""), waits(Recipe.of(others), ""), "all but " + id);
            long waiting = recipe.placements().stream()
                    .map(Placement::after)
                    .filter(after -> after.contains(id))
                    .count();
            result.add(id + ": allowed" + (waiting == 0 ? "" : ", steps that no longer wait for it: " + waiting));
        }
        return result;
    }

    private static List<List<?>> waits(Recipe recipe, String except) {
        var all = new ArrayList<List<?>>();
        for (var placement : recipe.placements()) {
            var after = new TreeSet<>(placement.after());
            after.remove(except);
            if (!placement.step().id().equals(except)) {
                all.add(List.of(placement.step().id(), after, placement.rolling(), placement.gate()));
            }
        }
        return all;
    }
}
