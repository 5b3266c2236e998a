package io.kha;

import static io.kha.Kubeadm.Component.SCHEDULER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.userfiles.ReadErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Likely mistakes with the Java API, each of which either does what was meant or is reported. */
class CommonMistakesTest {
    private static final Chart CHART = Chart.of("db", "oci://example.org/db", "1.0.0");
    private static final String PODS = "10.244.0.0/16";
    private static final Cluster CLUSTER =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge(PODS)));

    /** @param maps an earlier one, a later one, and both merged. Only the earlier one has the key {@code kept} */
    private static <T, M> void merges(
            List<M> maps, T empty, BiFunction<T, M, T> set, BiFunction<T, List<String>, T> remove) {
        var both = set.apply(set.apply(empty, maps.get(0)), maps.get(1));
        assertEquals(set.apply(empty, maps.get(2)), both);
        assertNotEquals(both, remove.apply(both, List.of("kept")));
        assertEquals(both, remove.apply(both, List.of("unknown")));
        assertEquals(empty, remove.apply(both, List.of("kept", "b", "c")));
    }

    @Test
    void flagsAndLabelsAreMerged_andRemovedByName() {
        var maps = List.of(
                Map.of("kept", "1", "b", "1"), Map.of("b", "2", "c", "2"), Map.of("kept", "1", "b", "2", "c", "2"));
        var kubeadm = Kubeadm.defaults();
        merges(maps, kubeadm, (k, m) -> k.extraArgs(SCHEDULER, m), (k, names) -> k.withoutExtraArgs(SCHEDULER, names));
        merges(maps, kubeadm, Kubeadm::patches, Kubeadm::withoutPatches);
        merges(maps, Etcd.external(), Etcd::extraArgs, Etcd::withoutExtraArgs);
        merges(maps, Pool.masters(), Pool::labels, Pool::withoutLabels);
        merges(maps, Pool.masters(), Pool::kubeletArgs, Pool::withoutKubeletArgs);
        merges(maps, OperatingSystem.asFound(), OperatingSystem::sysctl, OperatingSystem::withoutSysctl);
        merges(maps, OperatingSystem.asFound(), OperatingSystem::hosts, OperatingSystem::withoutHosts);
        merges(maps, Dns.defaults(), Dns::requests, Dns::withoutRequests);
        merges(maps, Dns.defaults(), Dns::limits, Dns::withoutLimits);
        merges(maps, ContainerdSettings.asFound(), ContainerdSettings::runtimes, ContainerdSettings::withoutRuntimes);
    }

    @Test
    void treesAreMergedKeyByKey_andTheirListsReplaced() {
        List<Map<String, Object>> maps = List.of(
                Map.of("kept", 1, "b", Map.of("x", 1), "c", List.of(1)),
                Map.of("b", Map.of("y", 2), "c", List.of(2)),
                Map.of("kept", 1, "b", Map.of("x", 1, "y", 2), "c", List.of(2)));
        merges(maps, Kubeadm.defaults(), Kubeadm::kubelet, Kubeadm::withoutKubeletFields);
        merges(maps, Kubeadm.defaults(), Kubeadm::kubeProxy, Kubeadm::withoutKubeProxyFields);
        merges(maps, Pool.masters(), Pool::kubelet, Pool::withoutKubeletFields);
        merges(maps, CHART, Chart::values, Chart::withoutValues);
    }

    @Test
    void aNestedFieldIsRemovedByItsPath_andItsMapWithTheLastField() {
        var pool = Pool.masters()
                .kubelet(Map.of("evictionHard", Map.of("memory.available", "1Gi", "nodefs.available", "5%")))
                .withoutKubeletFields(List.of("evictionHard.memory.available", "evictionHard.nodefs"));
        assertEquals(Map.of("evictionHard", Map.of("nodefs.available", "5%")), pool.kubelet());
        assertEquals(Pool.masters(), pool.withoutKubeletFields(List.of("evictionHard.nodefs.available")));
    }

    @Test
    void valuesAreLaidOverAFile_andDoNotHideThatItIsMissing(@TempDir Path folder) throws IOException {
        var file = folder.resolve("values.yaml");
        var later = Collections.singletonMap("b", null);
        assertFalse(ReadErrors.of(CHART.values(file).values(later)).isEmpty());
        assertFalse(ReadErrors.of(CHART.values(later).values(file)).isEmpty());
        Files.writeString(file, "{a: 1, b: 2}");
        assertEquals(CHART.values("{a: 1, b: null}"), CHART.values(file).values(later));
    }

    @Test
    void aSecondValuesFileIsAdded_andTheSameFileIsReadAgain(@TempDir Path directory) throws IOException {
        var first = Files.writeString(directory.resolve("first.yaml"), "{a: 1, b: 1}");
        var second = Files.writeString(directory.resolve("second.yaml"), "b: 2");
        var chart = CHART.values(first);
        assertEquals(CHART.values(List.of(first, second)), chart.values(second));
        Files.writeString(first, "a: 3");
        assertEquals(Map.of("a", 3), chart.values(first).values());
    }

    @Test
    void addonsAreAddedAtTheEnd() {
        assertEquals(
                Addons.of(CHART, CHART.name("b"), CHART.name("a")).keep("c"),
                Addons.of(CHART).keep("c").add(CHART.name("b"), CHART.name("a")));
    }

    @Test
    void anAddonIsReplacedInItsPlace_orRemoved() {
        var addons = Addons.of(CHART, CHART.name("b")).keep("c");
        var newer = CHART.version("2.0.0");
        assertEquals(Addons.of(newer, CHART.name("b")).keep("c"), addons.replace(newer));
        assertEquals(Addons.of(CHART.name("b")).keep("c"), addons.without(List.of("db", "unknown")));
        assertThrows(IllegalArgumentException.class, () -> addons.replace(CHART.name("unknown")));
    }

    @Test
    void aListOfAddonsIsAddedToThoseOfTheCluster() {
        var cluster = CLUSTER.with(c -> c.addons(Addons.of(CHART)));
        assertEquals(
                List.of(CHART, CHART.name("b")),
                cluster.with(c -> c.addons(a -> a.add(List.of(CHART.name("b")))))
                        .addons()
                        .all());
    }

    /** Calls a setter, and returns the value that it was called on. */
    private static <T> UnaryOperator<T> dropping(UnaryOperator<T> setter) {
        return value -> {
            var _ = setter.apply(value);
            return value;
        };
    }

    @Test
    void aFunctionThatDropsASettersResultIsRefused() {
        var said = assertThrows(
                        IllegalArgumentException.class,
                        () -> CLUSTER.with(c -> c.kubeadm(dropping(k -> k.certSans("api.example.org")))))
                .getMessage();
        assertTrue(said.startsWith("the function given to kubeadm(..) drops the result of a setter"), said);
        for (var change : List.<Consumer<Cluster.Builder>>of(
                c -> c.kubeadm(k -> {
                    var _ = k.certSans("api.example.org");
                    return k.bindPort(7443);
                }),
                c -> c.kubeadm(k -> dropping((Kubeadm it) -> it.certSans("a")).apply(k.bindPort(7443))),
                c -> c.addons(dropping(a -> a.add(CHART))),
                c -> c.dns(dropping(d -> d.replicas(3))),
                c -> c.downloads(dropping(d -> d.user("me"))),
                c -> c.images(dropping(i -> i.repository("example.org"))),
                c -> c.maintenance(dropping(m -> m.maxUnavailable(2))),
                c -> c.pki(dropping(p -> p.kubeletServingCertificates(true))),
                c -> c.ssh(dropping(s -> s.user("ops"))),
                c -> c.ssh(s -> s.forHost("10.0.0.1", dropping(h -> h.user("ops")))),
                c -> c.system(dropping(s -> s.modules("nfs"))),
                c -> c.system(s -> s.containerd(dropping(d -> d.root("/data")))),
                c -> c.pools(Pool.masters().system(dropping(s -> s.modules("nfs")))),
                c -> c.pools(Pool.masters().ssh(dropping(s -> s.user("ops")))),
                c -> c.network(Cni.chart(PODS, CHART).chart(dropping(it -> it.namespace("net")))),
                c -> c.etcd(Etcd.existing(dropping(e -> e.endpoints("https://10.0.0.2:2379")))),
                c -> c.endpoint(Endpoint.vip("10.0.0.10").nginx(dropping(Nginx::packaged))),
                c -> c.programs(Programs.apt(dropping(AptPrograms::unsigned))))) {
            assertThrows(IllegalArgumentException.class, () -> change.accept(Cluster.builder("prod")));
        }
    }

    @Test
    void aFunctionMayReturnItsArgument_anotherValue_orWhatALoopHasMade() {
        var cluster = CLUSTER.with(c -> c.kubeadm(k -> k)
                .dns(_ -> Dns.defaults().replicas(3))
                .dns(d -> {
                    var all = d;
                    for (var zone : List.of("a.example", "b.example")) {
                        all = all.zone(zone, "10.0.0.53");
                    }
                    return all;
                }));
        assertEquals(
                Dns.defaults().replicas(3).zone("a.example", "10.0.0.53").zone("b.example", "10.0.0.53"),
                cluster.dns());
    }

    @Test
    void aFunctionMayBuildOtherValuesOfItsType() {
        var cluster = CLUSTER.with(c -> c.addons(a -> a.add(Addons.of(CHART).all())));
        assertEquals(Addons.of(CHART), cluster.addons());
    }

    @ParameterizedTest
    @ValueSource(strings = {"web.yaml", "../my manifests/", "C:\\web.yml", "https://me:swordfish@example.org/web.yaml"})
    void aNameIsNoManifest(String name) {
        for (var change : List.<Consumer<Cluster.Builder>>of(
                c -> c.addons(Addons.of(Manifests.of("web", name))),
                c -> c.network(Cni.manifest(PODS, name)),
                c -> c.cloudProvider(CloudProvider.external().controller(name)),
                c -> c.maintenance(m -> m.beforeDrain(Gate.job(name))))) {
            var said = assertThrows(InvalidClusterException.class, () -> CLUSTER.with(change))
                    .getMessage();
            assertTrue(said.contains("Pass a file as a Path") && !said.contains("swordfish"), said);
        }
    }

    @Test
    void oneLineOfJsonIsAManifest() {
        assertEquals(
                "",
                ReadErrors.of(Manifests.of(
                        "a", "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"a\"}}")));
    }
}
