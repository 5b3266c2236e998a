package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.fixtures.Fleets;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.StartFiles;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Damages each file that the control plane reads, and deletes each object of the system add-ons. verify may call the cluster healthy only
 * if all that worked still works after a restart. {@code -Dkha.stride=1} takes all damages, and {@code -Dkha.damages=PATTERN}
 * those whose description has a match.
 */
class DamageSweepTest {
    private record Damage(String what, Consumer<SimulatedFleet> make) {}

    @ParameterizedTest
    @EnumSource(names = {"STACKED", "EXTERNAL", "BINARIES"})
    @TakesTurns
    void healthyOnlyWhereTheClusterWorksAfterARestart(Layout layout) {
        var cluster = cluster(layout);
        var whole = Built.fleet(cluster);
        var works = WhatWorks.afterRestart(whole);
        assertTrue(isHealthy(whole, cluster), "just after a restart");
        var random = new Random(Sample.firstSeed(1, 1_000_000));
        var all = new ArrayList<Damage>();
        for (var hosts : List.of(cluster.masters(), cluster.workers())) {
            ofFiles(whole.host(hosts.get(random.nextInt(hosts.size())).name()), random, all);
        }
        ofObjects(whole, all);
        var chosen = Pattern.compile(System.getProperty("kha.damages", ""));
        all.removeIf(it -> !chosen.matcher(it.what()).find());
        Collections.shuffle(all, random);
        var wrong = new ArrayList<String>();
        int harmful = 0;
        for (var damage : all.subList(
                0, Math.ceilDiv(all.size(), Sample.stride(chosen.pattern().isEmpty() ? 8 : 1)))) {
            var fleet = Fleets.copy(whole);
            damage.make().accept(fleet);
            boolean healthy = isHealthy(fleet, cluster);
            var lost = new TreeSet<>(works);
            lost.removeAll(WhatWorks.afterRestart(fleet));
            harmful += lost.isEmpty() ? 0 : 1;
            if (healthy && !lost.isEmpty()) {
                wrong.add(damage.what() + ": no longer true that " + lost.first() + "\n");
            }
        }
        System.out.println(layout + ": " + harmful + " harmful damages were tried, of " + all.size() + " in all");
        assertEquals(List.of(), wrong);
        assertTrue(harmful > 0, "the simulation noticed no damage");
    }

    @Test
    void anApplyMendsALostEnvironmentFileOfEtcdAndALostPolicyController() {
        var cluster = cluster(Layout.EXTERNAL);
        var fleet = Built.fleet(cluster);
        var works = WhatWorks.afterRestart(fleet);
        fleet.host(cluster.masters().getLast().name()).delete(EtcdUnit.ENVIRONMENT);
        fleet.ask("DELETE", "/apis/apps/v1/namespaces/kube-system/daemonsets/kha-network-policies", "", "");
        try (var kha = Built.kha(fleet)) {
            var errors = kha.verify(cluster).findings().toString();
            assertTrue(
                    errors.contains("etcd.env is missing") && errors.contains("no NetworkPolicy controller"), errors);
            kha.apply(kha.plan(cluster)).orThrow();
        }
        assertEquals(works, WhatWorks.afterRestart(fleet));
        assertTrue(isHealthy(fleet, cluster));
    }

    /** The external etcd's members run as units. */
    static Cluster cluster(Layout layout) {
        return layout.withDefaults(Path.of("target", "sweep-programs").toAbsolutePath());
    }

    private static boolean isHealthy(SimulatedFleet fleet, Cluster cluster) {
        try (var kha = Built.kha(fleet)) {
            return kha.verify(cluster).health().orElseThrow().state() == Health.State.HEALTHY;
        }
    }

    /** The cluster runs nothing but its system add-ons. */
    private static void ofObjects(SimulatedFleet whole, List<Damage> all) {
        var rbac = "/apis/rbac.authorization.k8s.io/v1";
        for (var list : List.of(
                "/apis/apps/v1/deployments",
                "/apis/apps/v1/daemonsets",
                "/api/v1/services",
                "/api/v1/configmaps",
                "/api/v1/serviceaccounts",
                rbac + "/clusterroles",
                rbac + "/clusterrolebindings")) {
            for (var object :
                    Doc.parse(whole.ask("GET", list, "", "").body()).at("items").items()) {
                var namespace = object.namespace().isEmpty() ? "" : "/namespaces/" + object.namespace();
                var path = list.replaceFirst("/\\w+$", namespace + "$0/" + object.name());
                all.add(new Damage(
                        path + " is deleted",
                        fleet -> assertTrue(fleet.ask("DELETE", path, "", "").found(), path)));
            }
        }
    }

    /** A file is swapped for the same file of another host, and for another file of its kind. */
    private static void ofFiles(SimulatedHost host, Random random, List<Damage> all) {
        var files = files(host);
        var name = host.name();
        for (var path : files) {
            all.add(new Damage(
                    name + " lacks " + path, fleet -> fleet.host(name).delete(path)));
            all.add(new Damage(name + " has an empty " + path, fleet -> replace(fleet.host(name), path, "")));
            var others = host.fleet().hosts().stream()
                    .filter(it -> it.file(path).isFile() && !it.text(path).equals(host.text(path)))
                    .toList();
            if (!others.isEmpty()) {
                var other = others.get(random.nextInt(others.size()));
                all.add(new Damage(
                        name + " has " + path + " of " + other,
                        fleet -> replace(fleet.host(name), path, other.text(path))));
            }
            var unlike = files.stream()
                    .filter(it -> !host.text(it).equals(host.text(path)))
                    .toList();
            var alike =
                    unlike.stream().filter(it -> kind(it).equals(kind(path))).toList();
            var from = alike.isEmpty() ? unlike : alike;
            var source = from.get(random.nextInt(from.size()));
            all.add(new Damage(
                    name + " has " + source + " as " + path,
                    fleet -> replace(fleet.host(name), path, host.text(source))));
        }
    }

    /** The components' manifests and units, and the files that these name. */
    private static Set<String> files(SimulatedHost host) {
        var files = new TreeSet<>(host.below(StaticPods.FOLDER));
        var variables = Pattern.compile("(?m)^EnvironmentFile=-?(\\S+)");
        FleetParts.of(host)
                .changing(() -> StartFiles.components(host).forEach(launch -> {
                    files.addAll(StartFiles.of(host, launch).values());
                    for (var folder :
                            List.of("/etc/systemd/system/", "/lib/systemd/system/", "/usr/lib/systemd/system/")) {
                        var unit = new ArrayList<>(host.below(folder + launch.name() + ".d"));
                        unit.add(folder + launch.name());
                        files.addAll(unit);
                        unit.forEach(path ->
                                variables.matcher(host.text(path)).results().forEach(it -> files.add(it.group(1))));
                    }
                }));
        files.removeIf(path -> !host.file(path).isFile());
        return files;
    }

    private static String kind(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    static void replace(SimulatedHost host, String path, String text) {
        var file = host.file(path);
        host.write(path, file.mode(), file.owner(), text.getBytes(StandardCharsets.UTF_8));
    }
}
