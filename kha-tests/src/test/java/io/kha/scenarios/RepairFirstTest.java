package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.MaintenanceWindow;
import io.kha.Metrics;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.document.PlanInternals;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Maintenance meets a second event: repair goes first, and what cannot be done is postponed. */
class RepairFirstTest {
    private static final Cluster OLD = Cluster.of("prod", c -> {
        InitLayout.set(c);
        c.kubernetes("1.36.4").masters(hosts("m1 m2 m3")).workers(hosts("w1 w2"));
    });
    private static final Programs MIRROR = Programs.apt(a -> a.uri("https://packages.example.org/k8s"));
    private static final Cluster PINNED =
            OLD.with(c -> c.kubeadm(k -> k.kubelet(Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0"))));
    private static final Cluster NEW = OLD.with(c -> c.kubernetes("1.37.2"));

    private SimulatedFleet fleet = Built.fleet(OLD, List.of(hosts("m1 m2 m3 m4 w1 w2 w3")));
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static Host[] hosts(String names) {
        return Stream.of(names.split(" ", -1))
                .map(name -> Host.of(name, name.replace("m", "10.0.0.1").replace("w", "10.0.0.2")))
                .toArray(Host[]::new);
    }

    private static Cluster replaced(Cluster cluster, String dead, String masters) {
        return cluster.with(c -> c.masters(hosts(masters)).leaving(List.of(hosts(dead))));
    }

    private static Cluster grown(Cluster cluster) {
        return cluster.with(c -> c.workers(hosts("w1 w2 w3")));
    }

    private static Cluster flagged(Cluster cluster) {
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))));
    }

    private void failsAt(Cluster wanted, String host, String words) {
        fleet.failAlways(
                at -> at.host().equals(host)
                        && at.op() != null
                        && at.op().describe().contains(words),
                Fault.exit(1, "stopped here"));
        says(kha.apply(confirmed(kha.plan(wanted))), "stopped here");
        fleet.clearFailures();
        fleet.forget();
    }

    private void dies(String host) {
        fleet.crash(fleet.host(host));
        fleet.advance(Duration.ofMinutes(1));
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private List<String> ran(String pattern) {
        return fleet.log().stream()
                .map(Object::toString)
                .filter(Pattern.compile(pattern).asPredicate())
                .toList();
    }

    private String node(String name) {
        return fleet.ask("GET", "/api/v1/nodes/" + name, "", "").body();
    }

    private static void waits(Plan plan, String step) {
        assertTrue(PlanInternals.origin(plan).agenda().postponedSteps().contains(step), plan::summary);
    }

    private void postpones(Plan plan, String step, String... words) {
        waits(plan, step);
        assertEquals(List.of(), plan.errors());
        says(plan.postponed(), words);
        var outcome = kha.apply(confirmed(Plan.read(plan.cluster(), plan.toJson())));
        var stopped = assertInstanceOf(Outcome.Postponed.class, outcome, outcome::toString);
        var reason = stopped.reason();
        assertTrue(plan.postponed().contains(reason), reason::toString);
        says(reason, words);
        assertEquals(ErrorCode.POSTPONED, stopped.diagnostics().getFirst().code());
        assertInstanceOf(Outcome.Postponed.class, kha.apply(confirmed(stopped.remaining())));
    }

    private void joinsFirst(Cluster wanted) {
        assertFalse(kha.plan(wanted).summary().contains("the API is unavailable while"));
        kha.apply(kha.plan(wanted)).orThrow();
        says(ran("kubeadm (join|upgrade)|script drain").getFirst(), "m4", "join");
        var again = kha.plan(wanted);
        assertTrue(again.isUpToDate(), again::diff);
    }

    @Test
    @TakesTurns
    void aMasterThatReplacesOneInAnUpgradeJoinsBeforeAnyRestart() {
        failsAt(NEW, "m2", "kubeadm upgrade");
        dies("m2");
        says(kha.plan(replaced(NEW, "m2", "m1 m3")).summary(), "Effects:  the API is unavailable while");
        joinsFirst(grown(replaced(NEW, "m2", "m4 m1 m3")));
        assertEquals(
                List.of("m4", "m3", "w3", "m1"),
                ran("kubeadm (join|upgrade)|script drain").stream()
                        .limit(4)
                        .map(line -> line.substring(0, 2))
                        .toList());
    }

    @Test
    @TakesTurns
    void beforeTheFirstMasterIsUpgradedItsSuccessorJoinsWithTheOldVersion() {
        failsAt(NEW, "m1", "kubeadm upgrade");
        dies("m1");
        var wanted = replaced(NEW, "m1", "m2 m3 m4")
                .with(c -> c.kubeadm(k -> k.kubectlUsers("root"))
                        .etcd(OLD.etcd().extraArgs(Map.of("snapshot-count", "5000"))));
        postpones(
                kha.plan(wanted),
                "upgrade/control-plane",
                "waiting: Kubernetes upgrade, kubeadm join",
                ".kubernetes(\"1.36.4\")");
        joinsFirst(replaced(OLD, "m1", "m2 m3 m4"));
    }

    @Test
    @TakesTurns
    void anUpgradeOutlivesTheOnlyUpgradedMaster() {
        failsAt(NEW, "m2", "kubeadm upgrade");
        dies("m1");
        says(kha.plan(replaced(OLD, "m1", "m2 m3 m4")).errors(), "an upgrade to 1.37.2 has begun");
        var wanted = replaced(NEW, "m1", "m4 m2 m3");
        says(kha.plan(wanted).summary(), "the API stays available");
        joinsFirst(wanted);

        fleet.boot(fleet.host("m1"));
        var back = replaced(OLD, "m1", "m4 m2 m3");
        kha.apply(kha.planRestore(back, kha.snapshots(wanted).getFirst())).orThrow();
        says(node("m4"), "v1.36.4");
    }

    @Test
    void aHostUpdateWaitsForADeadMaster_whoseSuccessorJoinsFirst() {
        var updated = OLD.with(c -> c.maintenance(m -> m.hostUpdate("next")));
        failsAt(updated, "m1", "reboot-if-needed");
        dies("m1");
        postpones(
                kha.plan(updated, Absent.hosts("m1")), "upgrade/host", "waiting: package update", "m1 does not answer");
        var rest = kha.plan(updated, Absent.hosts("m1"));
        assertFalse(rest.isUpToDate());
        says(Metrics.of(kha.status(updated)).with(rest), "kha_plan_errors{cluster=\"prod\"} 1");
        joinsFirst(replaced(updated, "m1", "m2 m3 m4"));
    }

    @Test
    @TakesTurns
    void kubeletsWaitForAnAbsentMaster_andAWorkerJoinsMeanwhile() {
        failsAt(NEW, "m1", "script drain");
        dies("m1");
        postpones(kha.plan(grown(NEW), Absent.hosts("m1")), "upgrade/kubelet", "Kubernetes upgrade");
        assertEquals(List.of(), ran("script (drain|restart-master)"));
        says(node("w3"), "v1.37.2");
    }

    @Test
    void aWorkerThatJoinsWhileSettingsWaitGetsThemLater() {
        Converged.to(kha, OLD.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 60)))));
        var wanted = grown(OLD).with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 70))));
        postpones(
                kha.plan(wanted.with(c -> c.outForRepair("m3"))),
                "settings/kubelet",
                "waiting: Kubernetes configuration",
                "m3 is out for repair");
        says(node("w3"), "v1.36.4");
        kha.apply(kha.plan(wanted)).orThrow();
        assertEquals(1, ran("^w3: script set-kubelet").size());
    }

    @Test
    @TakesTurns
    void aWorkerJoinsBetweenTwoWindows_andAHoldCallsTheDrainOff() {
        failsAt(NEW, "w1", "kubeadm upgrade");
        says(node("w1"), "io.kha/cordoned");
        var held = NEW.with(c -> c.maintenance(m -> m.holdWorkers(true)));
        var plan = kha.plan(held);
        says(plan.summary(), "uncordons w1");
        assertFalse(plan.summary().contains("upgrades"), plan::summary);
        kha.apply(plan).orThrow();
        assertFalse(node("w1").contains("io.kha/cordoned"));

        var now = LocalTime.ofInstant(fleet.clock().instant(), ZoneOffset.UTC);
        var later = new MaintenanceWindow(now.plusHours(5), now.plusHours(6), ZoneOffset.UTC);
        says(kha.apply(kha.plan(grown(NEW)), _ -> {}, Cancellation.outside(later)), "is not open");
        says(node("w3"), "v1.37.2");
        assertEquals(List.of(), ran("script drain|kubeadm upgrade"));
    }

    @Test
    void noNodeIsDrainedPastTheOpenGateOfAPostponedStep() {
        fleet.program("synced", (_, _, _) -> Program.failed(1, "degraded"));
        var gated = OLD.with(c -> c.maintenance(
                m -> m.hostUpdate("next").afterReturn(Gate.command("synced").timeout(Duration.ofSeconds(10)))));
        says(kha.apply(kha.plan(gated)), "degraded");
        says(kha.plan(gated.with(c -> c.outForRepair("m3"))).errors(), "m1: the afterReturn gates have not passed");
    }

    @Test
    @TakesTurns
    void noMasterJoinsWithoutTheFilesThatPostponedSettingsReplace() {
        Function<String, Cluster> audited = level -> OLD.with(c -> c.kubeadm(
                k -> k.auditPolicy("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: " + level + "}]}")));
        kha.apply(kha.plan(audited.apply("None"))).orThrow();
        kha.apply(kha.planRotation(audited.apply("None"), Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA))
                .orThrow();
        dies("m1");
        says(kha.plan(replaced(audited.apply("Metadata"), "m1", "m2 m3 m4")).errors(), "a new master would lack");
        assertEquals(
                List.of(),
                kha.plan(replaced(flagged(audited.apply("None")), "m1", "m2 m3 m4"))
                        .errors());
    }

    private List<String> pinned() {
        return Stream.of("m1", "w1", "w3")
                .filter(name ->
                        fleet.host(name).text("/var/lib/kubelet/config.yaml").contains("reservedSystemCPUs"))
                .toList();
    }

    private List<String> turns() {
        return ran("kubeadm join|script drain").stream()
                .map(line -> line.substring(0, 2))
                .toList();
    }

    private void on(SimulatedFleet other) {
        kha.close();
        fleet = other;
        kha = Built.kha(other);
    }

    @Test
    @TakesTurns
    void aWorkerJoinsWithAStaticPolicyBeforeOthersAreDrainedForIt() {
        var saved = kha.plan(grown(PINNED)).toJson();
        failsAt(grown(PINNED), "m1", "script drain");
        assertEquals(List.of("w3"), pinned());
        kha.apply(Plan.read(grown(PINNED), saved)).orThrow();
        assertEquals(List.of("m1", "m2", "m3", "w1", "w2"), turns());
        assertTrue(kha.plan(grown(PINNED)).isUpToDate());
    }

    @Test
    @TakesTurns
    void encryptionKeepsNoWorkerBehindTheDrainsForAPolicy() {
        var wanted = grown(PINNED).with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
        fleet.forget();
        kha.apply(kha.plan(wanted)).orThrow();
        assertEquals(List.of("w3", "m1", "m2", "m3", "w1", "w2"), turns());
        assertEquals(List.of("m1", "w1", "w3"), pinned());
        assertTrue(kha.plan(wanted).isUpToDate());
    }

    @Test
    @TakesTurns
    void inABegunUpgradeAWorkerWaitsOnlyForThePolicyOfMasters() {
        failsAt(NEW, "m2", "kubeadm upgrade");
        var wanted = grown(PINNED).with(c -> c.kubernetes("1.37.2"));
        kha.apply(kha.plan(wanted)).orThrow();
        assertEquals("m1 m2 m3 w3 w1 w2 m1 m2 m3 w1 w2", String.join(" ", turns()));
        says(ran("^m3: .*(script drain|kubeadm upgrade)").getFirst(), "script drain");
        assertEquals(List.of("m1", "w1", "w3"), pinned());
        assertTrue(kha.plan(wanted).isUpToDate());
    }

    @Test
    @TakesTurns
    void aPolicyThatOnlyANewWorkerHasCanBeTakenBack() {
        var now = LocalTime.ofInstant(fleet.clock().instant(), ZoneOffset.UTC);
        var later = new MaintenanceWindow(now.plusHours(5), now.plusHours(6), ZoneOffset.UTC);
        says(kha.apply(kha.plan(grown(PINNED)), _ -> {}, Cancellation.outside(later)), "is not open");
        assertEquals(List.of("w3"), pinned());
        Converged.to(kha, grown(OLD));
        assertEquals(List.of(), pinned());
    }

    @Test
    void aRestoreLeavesAStaticPolicyToTheNextApply(@TempDir Path folder) {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(OLD, backup);
        fleet.forget();
        kha.apply(kha.planRestore(grown(PINNED), backup)).orThrow();
        assertEquals(List.of(), ran("script drain"));
        assertEquals(List.of("w3"), pinned());
        Converged.to(kha, grown(PINNED));
        assertEquals(List.of("m1", "w1", "w3"), pinned());
    }

    @ParameterizedTest
    @CsvSource({"m1 w1, false, m1 w2 m1 w1", "w1, true, w2 w1 m1", "m1 w1, true, m1 w2 w1 m1"})
    @TakesTurns
    void aWorkerWaitsOnlyForTheRuntimeOfMasters(String packaged, boolean held, String order) {
        on(SimulatedFleet.of(List.of(hosts("m1 w1 w2"))));
        var binary = "/usr/bin/containerd";
        fleet.repository("containerd", "1.4.13-1", List.of(binary), "containerd.service", binary);
        Stream.of(hosts(packaged)).forEach(host -> fleet.host(host.name()).install("containerd", "*"));
        var small = NEW.with(c -> c.kubernetes("1.25.16")
                .masters(hosts("m1"))
                .workers(hosts("w1"))
                .maintenance(m -> m.holdWorkers(held)));
        kha.apply(kha.plan(small)).orThrow();
        fleet.forget();
        var wanted = small.with(c -> c.kubernetes("1.26.15").workers(hosts("w1 w2"))); // which needs containerd 1.6
        assertEquals(
                order,
                kha.plan(wanted).steps().stream()
                        .filter(step -> step.id().matches("kubeadm/join|upgrade/(containerd|kubelet)"))
                        .map(PlannedStep::host)
                        .collect(Collectors.joining(" ")));
        failsAt(wanted, "w1", "script drain");
        says(node("w2"), "v1.26.15");
        says(
                kha.plan(wanted.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 60)))))
                        .errors(),
                "before the node has the container runtime");
        Converged.to(kha, wanted);
        says(node("w1"), "containerd://1.7");
    }

    @ParameterizedTest
    @CsvSource({"w1, w2 w1 m1 w1", "m1, m1 w2 w1 m1 w1"})
    @TakesTurns
    void aWorkerJoinsBeforeAnotherLeavesDocker(String blocked, String order) {
        on(SimulatedFleet.of(List.of(hosts("m1 w1 w2"))));
        var docker = OLD.with(c -> c.masters(hosts("m1"))
                .workers(hosts("w1"))
                .kubernetes("1.23.17")
                .programs(MIRROR)
                .runtime(ContainerRuntime.docker()));
        kha.apply(kha.plan(docker)).orThrow();
        var moved = docker.with(c -> c.kubernetes("1.24.17").runtime(ContainerRuntime.containerd()));
        failsAt(moved, blocked, "script drain");
        kha.apply(kha.plan(moved.with(c -> c.workers(hosts("w1 w2"))))).orThrow();
        assertEquals(order, String.join(" ", turns()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void aDeadMemberIsReplacedBeforeAnExternalEtcdIsUpgraded(boolean containers) {
        Function<String, Cluster> with = version -> containers
                ? OLD.with(c -> c.workers(List.of())
                        .kubernetes("1.23.17")
                        .programs(MIRROR)
                        .runtime(ContainerRuntime.docker())
                        .etcd(Etcd.external().container().image("registry.k8s.io/etcd:" + version + "-0")))
                : OLD.with(c -> c.workers(List.of()).etcd(Etcd.external()).downloads(d -> d.version("etcd", version)));
        on(SimulatedFleet.of(List.of(hosts("m1 m2 m3 m4"))));
        kha.apply(kha.plan(with.apply("3.5.36"))).orThrow();
        dies("m1");
        says(kha.plan(replaced(with.apply("3.7.0"), "m1", "m2 m3 m4")).errors(), "3.7");
        var wanted = replaced(with.apply("3.6.5"), "m1", "m2 m3 m4");
        postpones(kha.plan(wanted), "etcd/configured", "waiting: etcd");
        says(node("m4"), "v" + wanted.kubernetes());
        assertEquals(
                List.of("m2", "m3"),
                Converged.to(kha, wanted).steps().stream()
                        .filter(step -> step.id().equals("etcd/configured"))
                        .map(PlannedStep::host)
                        .toList());
    }

    @Test
    void anEditOfEtcdIsRefusedIfItWouldWaitForARemovalThatWaitsForIt() {
        var external = OLD.with(c ->
                c.masters(hosts("m1")).workers(List.of()).etcd(Etcd.external().members(hosts("m1 m2 m3"))));
        on(SimulatedFleet.of(List.of(hosts("m1 m2 m3 m4 w1"))));
        kha.apply(kha.plan(external)).orThrow();
        var moved = external.with(c -> c.workers(hosts("w1"))
                .etcd(Etcd.external().members(hosts("m1 m2 m4")))
                .leaving(List.of(hosts("m3"))));
        var edited = moved.with(c -> c.etcd(moved.etcd().extraArgs(Map.of("snapshot-count", "5000"))));
        var wanted = edited.with(c -> c.kubernetes("1.37.2"));
        waits(kha.plan(edited), "etcd/configured");
        waits(kha.plan(wanted.with(c -> c.workers(List.of()))), "etcd/configured");
        says(kha.plan(wanted).errors(), "cannot restart until these hosts have left: [m3]", "only the hosts changed");
        kha.apply(kha.plan(moved)).orThrow();
        kha.apply(kha.plan(wanted)).orThrow();
    }

    @Test
    void aBegunUpgradeTakesSettings() {
        failsAt(NEW, "m2", "kubeadm upgrade");
        kha.apply(kha.plan(flagged(NEW))).orThrow();
        assertEquals(2, ran("^m[23]: .*kubeadm upgrade").size());
        assertTrue(kha.plan(flagged(NEW)).isUpToDate());
    }

    @Test
    void aMasterThatIsMadeAnewAtAnotherAddressReplacesItsMember() {
        dies("m3");
        var host = fleet.host("m3");
        List.of("/etc/kubernetes", "/etc/kha", "/etc/cni/net.d", "/var/lib/kha", "/var/lib/etcd", "/var/lib/kubelet")
                .forEach(host::delete);
        host.write("/etc/hosts", "127.0.0.1 localhost\n");
        host.moveTo("10.0.0.19");
        fleet.boot(host);
        Converged.to(kha, OLD.with(c -> c.masters(OLD.host("m1"), OLD.host("m2"), Host.of("m3", "10.0.0.19"))));
    }

    @Test
    @TakesTurns
    void aRepairHoldsUpOnlyWhatNeedsItsHost() {
        var out = OLD.with(c -> c.outForRepair("m3"));
        var tainted = out.with(c -> c.workers(hosts("w1"))
                .pools(List.of(Pool.named("gpu").hosts(List.of(hosts("w2"))).taints("gpu=yes:PreferNoSchedule"))));
        kha.apply(kha.plan(tainted)).orThrow();
        kha.apply(kha.plan(OLD)).orThrow();

        var proxy = OLD.with(
                c -> c.outForRepair("w2").kubeadm(k -> k.kubeProxy(Map.of("metricsBindAddress", "0.0.0.0:10249"))));
        assertTrue(kha.plan(proxy).steps().stream().anyMatch(step -> step.id().equals("settings/addons")));
        dies("w2");
        says(kha.plan(proxy).postponed(), "w2 is out for repair");

        fleet.host("m2").delete("/etc/kubernetes/manifests/etcd.yaml");
        says(kha.plan(out, Absent.hosts("w2")).problems(), "no quorum without [m3]");
    }
}
