package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Gate;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.MaintenanceWindow;
import io.kha.Outcome;
import io.kha.PlannedStep;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Held workers, several minor versions, and the way back by a patch release. */
class UpgradeStagesTest {
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final Pool STORAGE = Pool.named("storage").hosts("w2");

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    private void build(String layout, String version) {
        cluster = Definition.parse("""
                name: prod
                kubernetes: %s
                masters: [{name: m1, address: 10.0.0.1}]
                workers: [{name: w1, address: 10.0.0.2}, {name: w2, address: 10.0.0.3}]
                pools: [{name: storage, hosts: [w2]}]
                network: {bridge: 10.244.0.0/16}
                pki: {leafValidity: 365d}
                """.formatted(version));
        cluster = switch (layout) {
            case "init" -> InitLayout.of(cluster);
            case "stacked" -> cluster.with(c -> c.etcd(Etcd.stacked()));
            case "binaries" -> cluster.with(c -> c.binaries(Binaries.units()));
            case "packages" ->
                cluster.with(c -> c.programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
            default -> cluster;
        };
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        fleet.forget();
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster at(String version) {
        return cluster.with(c -> c.kubernetes(version));
    }

    private Cluster holding(String version) {
        return at(version).with(c -> c.pools(STORAGE.holdVersion(true)));
    }

    /** Applies all stages, and returns for each its version and the nodes that it drains. */
    private List<String> reach(Cluster target) {
        return kha.stages(target).stream()
                .map(stage -> stage.kubernetes() + " "
                        + Converged.to(kha, stage).steps().stream()
                                .filter(step -> step.ops().stream()
                                        .anyMatch(op -> op.what().startsWith("script drain")))
                                .map(PlannedStep::host)
                                .toList())
                .toList();
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    @Test
    void withoutANewMinorVersionNoWorkerIsAsked() {
        build("external", "1.32.3");
        assertEquals(List.of(cluster), kha.stages(cluster));
        assertEquals(1, fleet.executions().get("m1"));
        assertEquals(0, fleet.executions().getOrDefault("w1", 0));
    }

    @Test
    void aTypoInAVersionBeginsNoStage() {
        build("external", "1.32.3");
        says(assertThrows(KhaException.class, () -> kha.stages(at("1.53.6"))), "Check the version");
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> cluster.with(c -> c.maintenance(m -> m.upgradeThrough(List.of("1.43.3"))))),
                "1.43.3 is newer than");
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries"})
    @TakesTurns
    void aHeldPoolIsDrainedOnlyWhenItIsReleased(String layout) {
        build(layout, "1.32.3");
        var held = holding("1.34.3").with(c -> c.maintenance(m -> m.upgradeThrough(List.of("1.33.4"))));
        says(kha.plan(held).errors(), "kha.stages(cluster)");
        assertEquals(List.of("1.33.4 [m1]", "1.34.3 [m1, w1]"), reach(held));
        var status = kha.status(held);
        assertEquals("v1.32.3", status.hosts().get(2).kubelet().orElseThrow());
        says(status, "held at its version");
        says(status.toJson(), "\"holdsVersion\" : true");
        assertFalse(kha.verify(at("1.34.3")).healthy());
        says(kha.plan(at("1.34.3")).summary(), "upgrades w2 from 1.32.3 to 1.34.3");
        assertEquals(List.of("1.34.3 [w2]"), reach(at("1.34.3")));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"external", "binaries"})
    @TakesTurns
    void workersAreDrainedOnlyWhereTheSkewEnds(String layout) {
        build(layout, "1.26.3");
        var target = at("1.31.2");
        assertEquals(
                List.of(
                        "1.27.16 [m1, w1, w2]",
                        "1.28.15 [m1]",
                        "1.29.15 [m1]",
                        "1.30.14 [m1, w1, w2]",
                        "1.31.2 [m1, w1, w2]"),
                reach(target));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"external", "binaries"})
    @TakesTurns
    void aHeldWorkerKeepsItsRuntime_andGetsAllOtherWork(String layout, @TempDir Path folder) {
        build(layout, "1.29.3");
        var held = holding("1.30.2");
        assertEquals(List.of("1.30.2 [m1, w1]"), reach(held));
        var changed =
                held.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 90))).maintenance(m -> m.hostUpdate("now")));
        Converged.to(kha, changed);
        for (var stage : Rotation.values()) {
            kha.apply(confirmed(kha.planRotation(changed, stage, Rotation.Key.values())))
                    .orThrow();
        }
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(changed, backup);
        kha.apply(kha.planRestore(changed, backup)).orThrow();
        fleet.advance(Duration.ofDays(350));
        Converged.to(kha, changed);
        assertEquals("v1.29.3", kha.status(changed).hosts().get(2).kubelet().orElseThrow());
        kha.apply(kha.planHostReset(changed, "w2")).orThrow();
        Converged.to(kha, changed);
        assertEquals("v1.30.2", kha.status(changed).hosts().get(2).kubelet().orElseThrow());
    }

    @Tag("slow")
    @Test
    void aPoolAtTheEndOfTheSkewIsRefused_orCatchesUpFirst() {
        build("external", "1.32.3");
        says(assertThrows(KhaException.class, () -> kha.stages(holding("1.36.2"))), "w2 is held at 1.32.3");
        reach(holding("1.35.6"));
        says(kha.plan(holding("1.36.2")).errors(), "needs kubelets of 1.33 or later");
        says(kha.plan(at("1.36.2")).errors(), "with 1.35.6 first");
        assertEquals(List.of("1.35.6 [w2]", "1.36.2 [m1, w1, w2]"), reach(at("1.36.2")));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "binaries"})
    @TakesTurns
    void anInterruptedStageIsFinishedFirst(String layout) {
        build(layout, "1.32.3");
        var target = at("1.34.3");
        var first = kha.stages(target).getFirst();
        var failed = new HashSet<String>();
        fleet.failAlways(
                point -> point.op() != null && point.op().describe().startsWith("script drain") && failed.add("once"),
                Fault.exit(1, "stumbled"));
        says(kha.apply(confirmed(kha.plan(first))), "stumbled");
        assertEquals(List.of(first.kubernetes() + " [m1]", "1.34.3 [m1, w1, w2]"), reach(target));
    }

    @Tag("slow")
    @Test
    void aWorkerThatSkipsAReleaseLosesTheFlagThatItsKubeadmRemoves() {
        build("packages", "1.34.2");
        var worker = fleet.host("w2");
        var flags = worker.text(FLAGS);
        worker.write(FLAGS, flags.replace("\"\n", " --pod-infra-container-image=registry.k8s.io/pause:3.10\"\n"));
        assertEquals(List.of(at("1.36.2")), kha.stages(at("1.36.2")), "the repository may have only one version");
        assertEquals(List.of("1.35.6 [m1, w1]"), reach(holding("1.35.6")));
        says(worker.text(FLAGS), "pod-infra");
        var plan = kha.plan(at("1.36.2"));
        assertFalse(plan.isDestructive());
        Converged.stumblingEverywhere(kha, fleet, plan, op -> op.describe().contains("upgrade node"));
        assertEquals(flags, worker.text(FLAGS));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries", "packages"})
    @TakesTurns
    void aClusterGoesBackByAPatchRelease(String layout) {
        build(layout, "1.32.3");
        says(kha.plan(at("1.31.9")).errors(), "the only way to downgrade");
        says(
                kha.plan(at("1.32.2")).summary(),
                "a downgrade\n  --> kubernetes\n  the cluster runs 1.32.3, and the definition has 1.32.2");
        assertFalse(kha.plan(at("1.32.4")).summary().contains("downgrade"));
        assertEquals(List.of("1.32.2 [m1, w1, w2]"), reach(at("1.32.2")));
    }

    @Tag("slow")
    @Test
    void aWorkerThatWasOutForRepairThroughAllStagesCatchesUp() {
        build("external", "1.32.3");
        var target = at("1.34.3");
        kha.stages(target.with(c -> c.outForRepair("w2")))
                .forEach(stage -> kha.apply(confirmed(kha.plan(stage))).orThrow());
        assertEquals("v1.32.3", kha.status(target).hosts().get(2).kubelet().orElseThrow());
        Converged.to(kha, target);
    }

    @Test
    void aWorkerThatJoinsInTheFirstStageIsNotLeftTooFarBehind() {
        build("external", "1.31.2");
        kha.apply(kha.planHostReset(cluster, "w2")).orThrow();
        assertEquals(
                List.of(35, 36),
                kha.stages(at("1.36.2")).stream()
                        .filter(stage -> !stage.holdsVersion(stage.host("w2")))
                        .map(stage -> stage.kubernetes().minor())
                        .toList());
    }

    @Tag("slow")
    @Test
    void stagesGoOnInEachWindow_whileAWorkerIsOutForRepair() {
        build("external", "1.32.3");
        var target = at("1.34.3").with(c -> c.maintenance(m -> m.afterReturn(Gate.pause(Duration.ofMinutes(10)))));
        var out = target.with(c -> c.outForRepair("w2"));
        var applied = new ArrayList<Boolean>();
        for (int night = 0; night < 3; night++) {
            var now = LocalTime.ofInstant(fleet.clock().instant(), ZoneOffset.UTC);
            var window = new MaintenanceWindow(now.minusMinutes(1), now.plusMinutes(8), ZoneOffset.UTC);
            for (var stage : kha.stages(out)) {
                var outcome = kha.apply(confirmed(kha.plan(stage)), _ -> {}, Cancellation.outside(window));
                assertFalse(outcome instanceof Outcome.Failed, outcome::toString);
                applied.add(outcome instanceof Outcome.Applied);
            }
        }
        assertEquals(List.of(true, false, false, true), applied);
        assertEquals(List.of("1.34.3 [w2]"), reach(target));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"external", "binaries"})
    void aWorkerWhoseDrainFailedCanBeHeld(String layout) {
        build(layout, "1.32.3");
        fleet.failAt(
                point -> point.host().equals("w2")
                        && point.op() != null
                        && point.op().describe().startsWith("script drain"),
                Fault.exit(1, "stumbled"));
        says(kha.apply(confirmed(kha.plan(at("1.33.4")))), "stumbled");
        Converged.to(kha, holding("1.33.4"));
        assertEquals("v1.32.3", kha.status(cluster).hosts().get(2).kubelet().orElseThrow());
    }

    @Test
    void badSettingsAreRefused() {
        build("external", "1.32.3");
        Map.<String, Consumer<Cluster.Builder>>of(
                        "masters always", c -> c.pools(Pool.masters().holdVersion(true)),
                        "does not install the Kubernetes binaries",
                                c -> c.programs(Programs.present()).maintenance(m -> m.holdWorkers(true)),
                        "1.25 or later", c -> c.kubernetes("1.24.3").pools(STORAGE.holdVersion(true)),
                        "is not a version", c -> c.maintenance(m -> m.upgradeThrough(List.of("1.33"))),
                        "two releases of 1.33", c -> c.maintenance(m -> m.upgradeThrough(List.of("1.33.1", "v1.33.2"))))
                .forEach((words, change) ->
                        says(assertThrows(InvalidClusterException.class, () -> cluster.with(change)), words));
    }
}
