package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Etcd;
import io.kha.Gate;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.Maintenance;
import io.kha.MaintenanceWindow;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Executed;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gates between nodes, and the maintenance window. On simulated hosts. */
class DrainGatesTest {
    private static final Duration BRIEF = Duration.ofSeconds(10);
    private static final Gate SYNCED = Gate.command("synced --all").timeout(BRIEF);
    private static final String JOB =
            "{apiVersion: batch/v1, kind: Job, metadata: {name: storage}, spec: {template: {spec: {containers: [{name: c, image: check}], nodeSelector: {%s}}}}}";

    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"), Host.of("w2", "10.0.0.12"), Host.of("w3", "10.0.0.13"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final SimulatedFleet fleet = Built.fleet(cluster);
    private final Kha kha = Built.kha(fleet);
    private String rebuilding = "w1";

    @BeforeEach
    void teach() {
        fleet.forget();
        fleet.program(
                "synced",
                (host, _, _) ->
                        host.name().equals(rebuilding) ? Program.failed(3, "2 volumes are degraded") : Program.ok(""));
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster updated(UnaryOperator<Maintenance> gates) {
        return cluster.with(c -> c.maintenance(m -> gates.apply(m.hostUpdate("first"))));
    }

    /** Asserts the drains since the last call. */
    private void drained(String... nodes) {
        assertEquals(
                List.of(nodes),
                fleet.log().stream()
                        .filter(done -> done.toString().contains("script drain"))
                        .map(Executed::host)
                        .toList());
        fleet.forget();
    }

    private static void has(Object told, String... words) {
        Stream.of(words).forEach(each -> assertTrue(told.toString().contains(each), () -> each + " is not in " + told));
    }

    private Outcome.Failed stops(Plan plan, String... words) {
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        has(failed, words);
        return failed;
    }

    @Test
    void anUpgradeGoesOnAtTheGateWithoutASecondDrain() {
        var newer = cluster.with(c -> c.kubernetes("1.36.3").maintenance(m -> m.afterReturn(SYNCED)));
        var plan = kha.plan(newer);
        has(plan.diff(), "the command `synced --all`");
        var failed = stops(plan, "failed on w1", "exit status 3", "2 volumes are degraded", "maintenance.afterReturn");
        drained("m1", "w1");
        for (var again : List.of(failed.remaining(), kha.plan(newer), Plan.read(newer, plan.toJson()))) {
            stops(again, "degraded");
            drained();
        }
        rebuilding = "";
        Converged.to(kha, newer);
        drained("w2", "w3");
    }

    @Test
    void theLastNodesGateHoldsUpOtherWorkUntilItIsRemoved() {
        rebuilding = "w3";
        var first = updated(m -> m.afterReturn(SYNCED));
        stops(kha.plan(first), "degraded");
        drained("m1", "w1", "w2", "w3");
        stops(kha.plan(updated(m -> m.afterReturn(SYNCED).hostUpdate("second"))), "failed on w3");
        stops(
                kha.plan(first.with(c -> c.workers(cluster.workers().subList(1, 3))
                        .leaving(cluster.workers().subList(0, 1)))),
                "failed on w3");
        drained();
        Converged.to(kha, updated(m -> m));
    }

    @Test
    void aNodeWhoseGateFailsBeforeTheDrainIsNotTouched() {
        stops(kha.plan(updated(m -> m.beforeDrain(SYNCED))), "maintenance.beforeDrain");
        drained("m1");
        var gated = cluster.with(c -> c.maintenance(m -> m.beforeDrain(SYNCED)));
        var smaller = gated.with(c -> c.workers(cluster.workers().subList(1, 3))
                .leaving(cluster.workers().subList(0, 1)));
        stops(kha.planHostReset(gated, "w1"), "degraded");
        stops(kha.plan(smaller), "degraded");
        drained();
        rebuilding = "";
        Converged.to(kha, smaller);
        drained("w1");
    }

    @Test
    void aResetAfterAStoppedRunDoesNotWaitForTheHostsDaemonSets() {
        stops(kha.plan(updated(m -> m.beforeDrain(SYNCED))), "degraded");
        has(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "/DaemonSet/kube-proxy=1");
        kha.apply(kha.planHostReset(cluster, "w1")).orThrow();
    }

    @Test
    void aHostThatGoesOutForRepairHasAllGatesButCommands() {
        var seen = new ArrayList<String>();
        var out = cluster.with(c -> c.outForRepair("w1")
                .maintenance(m -> m.beforeDrain(SYNCED, Gate.code("seen", node -> seen.add(node.name())))));
        kha.apply(kha.plan(out)).orThrow();
        assertEquals(List.of("w1"), seen);
    }

    @Test
    void aChangeOfTheKubeletsStateGoesOnAtItsGate() {
        var wanted = cluster.with(c -> c.maintenance(m -> m.afterReturn(SYNCED))
                .kubeadm(k -> k.kubelet(Map.of("cpuManagerPolicy", "static", "reservedSystemCPUs", "0"))));
        stops(kha.plan(wanted), "degraded");
        drained("m1", "w1");
        rebuilding = "";
        Converged.to(kha, wanted);
        drained("w2", "w3");
    }

    @Test
    void codeIsTriedAgainAndEachGateRunsForEachNode() {
        var calls = new ArrayList<String>();
        var code = Gate.code("alerts", node -> {
            calls.add(node.name());
            assertTrue(calls.size() > 1, "an alert fires");
        });
        var pause = Gate.pause(Duration.ofMinutes(1));
        var began = fleet.clock().instant();
        Converged.to(kha, updated(m -> m.beforeDrain(code).afterReturn(pause, code, pause)));
        assertEquals("m1 m1 m1 w1 w1 w2 w2 w3 w3", String.join(" ", calls));
        assertEquals(8, Duration.between(began, fleet.clock().instant()).toMinutes());
    }

    @Test
    void jobsRunForABatchAndNoneIsLeft() {
        stops(
                kha.plan(updated(
                        m -> m.beforeDrain(Gate.job(JOB.formatted("gpu: large")).timeout(BRIEF)))),
                "the Job default/storage-kha-",
                "has not finished");
        drained();
        var job = Gate.job(JOB.formatted(""));
        Converged.to(kha, updated(m -> m.maxUnavailable(2).beforeDrain(job).afterReturn(job)));
        assertEquals(
                8,
                fleet.log().stream()
                        .filter(done -> done.toString().contains("POST /apis/batch"))
                        .count());
        assertFalse(fleet.ask("GET", "/apis/batch/v1/jobs", "", "").body().contains("storage"));
    }

    @Test
    void aJobInAMissingNamespaceIsRefused() {
        var job = Gate.job(JOB.formatted("").replace("{name: storage}", "{name: storage, namespace: storag}"));
        var plan = kha.plan(updated(m -> m.afterReturn(job)));
        assertTrue(plan.errors().toString().contains("namespace of the gate's Job storag/storage"), plan::diff);
    }

    @Test
    void aSavedPlanRunsNoGateThatItDoesNotShow() {
        var saved = kha.plan(updated(m -> m.beforeDrain(SYNCED))).toJson();
        stops(Plan.read(updated(m -> m.beforeDrain(Gate.command("other"))), saved), "the plan was refused");
    }

    @ParameterizedTest
    @SlowAfterFirstCase
    @ValueSource(strings = {"init", "external", "stacked", "binaries"})
    @TakesTurns
    void aSavedPlanGoesOnAfterEachFailureInEachLayout(String layout) {
        var built = switch (layout) {
            case "init" -> InitLayout.of(cluster);
            case "stacked" -> cluster.with(c -> c.etcd(Etcd.stacked()));
            case "binaries" -> cluster.with(c -> c.binaries(Binaries.units()).programs(Built.PROGRAMS));
            default -> cluster;
        };
        var passed = new HashSet<Host>();
        var wanted = built.with(c -> c.maintenance(m -> m.hostUpdate("first")
                .beforeDrain(Gate.job(JOB.formatted("")))
                .afterReturn(SYNCED, Gate.code("seen", passed::add))));
        var hosts = Built.fleet(built);
        try (var own = Built.kha(hosts)) {
            Converged.stumblingEverywhere(
                    own,
                    hosts,
                    own.plan(wanted),
                    op -> op.describe().matches(".*(unfinished|kha-gate|/jobs|on w2 how).*"));
            Converged.check(own, wanted);
        }
        assertEquals(Set.copyOf(built.hosts()), passed);
    }

    @Test
    void aCancellationEndsAGate() {
        var token = Cancellation.create();
        var wanted =
                updated(m -> m.afterReturn(Gate.code("cancel", _ -> token.cancel()), Gate.pause(Duration.ofDays(1))));
        has(kha.apply(kha.plan(wanted), _ -> {}, token), "cancelled after");
        drained("m1");
    }

    @Test
    void aCancellationEndsThePauseOfAGate_andDeletesItsJob() {
        var token = Cancellation.create();
        var slow = new ForwardingTransport(fleet) {
            @Override
            public void pause(Duration time) throws InterruptedException {
                token.cancel();
                Thread.sleep(30_000);
            }
        };
        var wanted = updated(m -> m.afterReturn(Gate.job(JOB.formatted("disk: none"))));
        try (var own = Kha.over(slow)) {
            has(own.apply(own.plan(wanted), _ -> {}, token), "cancelled after");
        }
        has(fleet.log(), "/jobs");
        assertFalse(fleet.ask("GET", "/apis/batch/v1/jobs", "", "").body().contains("storage"));
    }

    @Test
    void aSavedPlanThatWasCancelledInADrainIsFinishedByAnotherKha() {
        var token = Cancellation.create();
        var blocked = new ForwardingTransport(fleet) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                return new ForwardingConnection(connection) {
                    @Override
                    public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                        for (int i = 0; i < batch.ops().size() && host.name().equals("w2"); i++) {
                            if (batch.ops().get(i) instanceof Op.Exec exec && "drain".equals(exec.run())) {
                                super.execute(
                                        new Batch(batch.ops().subList(0, i + 1), List.of(), batch.epoch()), watch);
                                token.cancel();
                                Thread.sleep(30_000);
                            }
                        }
                        return super.execute(batch, watch);
                    }
                };
            }
        };
        var pod = "{metadata: {name: bare}, spec: {nodeName: w2, containers: [{name: c, image: 'a:1'}]}}";
        fleet.ask("POST", "/api/v1/namespaces/default/pods", "application/json", pod);
        var wanted = updated(m -> m);
        var saved = Plan.read(wanted, kha.plan(wanted).toJson());
        has(saved.destroys(), "bare");
        try (var own = Kha.over(blocked)) {
            has(own.apply(confirmed(saved), _ -> {}, token), "cancelled after");
            drained("m1", "w1", "w2");
            kha.apply(confirmed(saved)).orThrow();
        }
        drained("w2", "w3");
        Converged.check(kha, wanted);
    }

    private Outcome within(Cluster wanted, int from, int until) {
        var now = LocalTime.ofInstant(fleet.clock().instant(), ZoneOffset.UTC);
        var window = new MaintenanceWindow(now.plusMinutes(from), now.plusMinutes(until), ZoneOffset.UTC);
        return kha.apply(
                confirmed(Plan.read(wanted, kha.plan(wanted).toJson())), _ -> {}, Cancellation.outside(window));
    }

    @Test
    void aNodeThatWasBegunIsFinishedWhenTheWindowCloses() {
        var wanted = updated(m -> m.afterReturn(Gate.pause(Duration.ofMinutes(2))));
        has(within(wanted, -60, -1), "stopped after 0 changes", "is not open; nodes that remain: m1");
        assertEquals(List.of(), fleet.log());
        has(within(wanted, -60, 3), "has closed; nodes that remain: w2, w3");
        drained("m1", "w1");
        assertFalse(fleet.ask("GET", "/api/v1/nodes", "", "").body().contains("io.kha/cordoned"));
        within(wanted, -60, 3).orThrow();
        drained("w2", "w3");
        Converged.check(kha, wanted);
    }

    @Test
    void noDrainFollowsAGateThatOutlastsTheWindow() {
        has(within(updated(m -> m.beforeDrain(SYNCED.timeout(Duration.ofDays(1)))), -1, 2), "has closed");
        drained("m1");
    }

    @Test
    void aWrittenDefinitionHasItsGatesButNoCode() {
        var wanted =
                updated(m -> m.beforeDrain(SYNCED, Gate.job(JOB.formatted("")).timeout(BRIEF))
                        .afterReturn(Gate.pause(BRIEF), Gate.code("alerts", _ -> {})));
        var read = Definition.parse(Definition.toYaml(wanted));
        assertEquals(wanted, read);
        has(kha.plan(read).errors(), "is a gate in Java");
    }

    @Test
    void aCommandThatNeedsAShellPassesOnSimulatedHosts() {
        kha.apply(kha.plan(updated(m -> m.beforeDrain(Gate.command("test -d \"/data\" && nosuch")))))
                .orThrow();
    }

    @Test
    void badGatesAreRefused() {
        for (var bad : List.of(
                Gate.command(" "),
                Gate.pause(Duration.ZERO),
                Gate.job("kind: Pod"),
                Gate.job("{"),
                Gate.job(Path.of("none.yaml")),
                Gate.withoutCode("A b"))) {
            has(
                    assertThrows(InvalidClusterException.class, () -> updated(m -> m.beforeDrain(SYNCED, bad))),
                    "maintenance.beforeDrain[1]");
        }
    }
}
