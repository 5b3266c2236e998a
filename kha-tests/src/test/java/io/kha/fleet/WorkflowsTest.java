package io.kha.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.examples.temporal.ClusterSpec;
import io.kha.examples.temporal.ClusterState;
import io.kha.examples.temporal.ClusterState.Phase;
import io.kha.examples.temporal.ClusterWorkflow;
import io.kha.examples.temporal.FleetClient;
import io.kha.examples.temporal.FleetWorker;
import io.kha.examples.temporal.Proposal;
import io.kha.examples.temporal.Upgrade;
import io.kha.examples.temporal.UpgradeState;
import io.kha.examples.temporal.Usage;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.CanceledFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The example's workflows on Temporal's test server, with the worker and the hosts in this process. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class WorkflowsTest {
    private static final String SYSCTL = "/etc/sysctl.d/90-kha.conf";

    private final Map<String, SimulatedFleet> hosts = new ConcurrentHashMap<>();
    private LocalTemporal temporal;
    private FleetWorker worker;
    private Workflows workflows;
    private FleetClient fleet;

    @BeforeAll
    void start() throws IOException {
        temporal = new LocalTemporal();
        worker = Usage.worker(temporal.client(), hosts::get, Definitions::secret);
        workflows = new Workflows(temporal.client(), Duration.ofSeconds(60));
        fleet = workflows.fleet();
    }

    @AfterAll
    void end() {
        worker.close();
        temporal.close();
    }

    private SimulatedFleet waiting(String name) throws InterruptedException {
        hosts.put(name, SimulatedFleet.of(Definitions.cluster(name)));
        fleet.define(
                new ClusterSpec(Definitions.spec(name).definition(), name, Duration.ofDays(1), Duration.ofSeconds(5)));
        workflows.await(name, Phase.WAITING);
        return hosts.get(name);
    }

    private SimulatedFleet healthy(String name) throws InterruptedException {
        waiting(name);
        workflows.approve(name);
        workflows.await(name, Phase.HEALTHY);
        hosts.get(name).forget();
        return hosts.get(name);
    }

    private void awaitRecovery(String name) throws InterruptedException {
        workflows.await(name + " has recovered", () -> workflows.phase(name) == Phase.HEALTHY);
    }

    private void cancel(String name) {
        var workflow = WorkflowStub.fromTyped(fleet.cluster(name));
        workflow.cancel();
        assertInstanceOf(
                CanceledFailure.class,
                assertThrows(WorkflowFailedException.class, () -> workflow.getResult(Void.class))
                        .getCause());
    }

    @Test
    void onlyTheApprovedPlanIsApplied_andGoesOnAfterACrash() throws InterruptedException {
        var cluster = Definitions.cluster("prod");
        var machines = SimulatedFleet.of(cluster);
        hosts.put("site-a", machines);
        Usage.define(temporal.client(), Definitions::secret, Definition.toYaml(cluster));
        workflows.await("prod", Phase.WAITING);
        fleet.cluster("prod").approve("other");
        workflows.await("the refusal", () -> workflows.state("prod").problem.startsWith("plan other does not wait"));
        assertEquals(List.of(), machines.log());

        machines.killAt(point -> point.op() != null && point.op().describe().startsWith("run kubeadm init"));
        Usage.review(fleet, diff -> diff.contains("kubeadm/init"));
        workflows.await("prod", Phase.HEALTHY);
        assertEquals(
                1,
                machines.log().stream()
                        .filter(op -> op.what().startsWith("run kubeadm init"))
                        .count());

        var history = History.of(temporal.client(), "prod");
        assertTrue(history.text().contains("/etc/kubernetes/pki/ca.key"), "the plan is searched too");
        assertFalse(history.hasSecret());
        for (var file : List.of("pki/ca.key", "admin.conf")) {
            assertTrue(
                    new History(0, 0, machines.hosts().getFirst().text("/etc/kubernetes/" + file)).hasSecret(), file);
        }
    }

    @Test
    void anApplyWaitsForAnotherWriter() throws InterruptedException {
        var machines = waiting("locked");
        try (var other = machines.connect(Host.of("10.0.0.11"))) {
            other.lease("a person", false);
            workflows.approve("locked");
            workflows.await(
                    "a second attempt",
                    () -> workflows
                            .activity("locked")
                            .filter(a -> a.getAttempt() > 1)
                            .isPresent());
            assertEquals(List.of(), machines.log());
        }
        workflows.await("locked", Phase.HEALTHY);
    }

    private void slowlyApplying(String name) throws InterruptedException {
        waiting(name)
                .failAlways(
                        point -> {
                            LockSupport.parkNanos(point.op() == null ? 0 : 70_000_000);
                            return false;
                        },
                        Fault.silence());
        workflows.approve(name);
        workflows.await(
                "a heartbeat with an event",
                () -> workflows
                        .activity(name)
                        .map(workflows::progress)
                        .orElse("")
                        .startsWith("ip-"));
    }

    @Test
    void aStopEndsTheApply() throws InterruptedException {
        slowlyApplying("stopped");
        workflows.approve("stopped"); // waits for its turn, and is withdrawn too
        fleet.cluster("stopped").stop();
        workflows.await("stopped", Phase.STOPPED);
        var machines = hosts.get("stopped");
        assertEquals("", machines.hosts().getFirst().holder());
        assertTrue(machines.log().stream().noneMatch(op -> op.what().startsWith("run kubeadm join")));
        assertFalse(workflows.state("stopped").resume);
        machines.clearFailures();
        workflows.approve("stopped");
        workflows.await("stopped", Phase.HEALTHY);
    }

    @Test
    void anotherWorkerGoesOnAfterAShutdown() throws InterruptedException {
        slowlyApplying("moved");
        worker.close();
        assertEquals(Phase.APPLYING, workflows.phase("moved"));
        hosts.get("moved").clearFailures();
        worker = Usage.worker(temporal.client(), hosts::get, Definitions::secret);
        workflows.await("moved", Phase.HEALTHY);
    }

    @Test
    void nightsRetryAndRenew_butOnlyShowDrift() throws InterruptedException {
        var machines = waiting("kept");
        machines.failAt(point -> point.is(Op.Install.class), Fault.exit(100, "E: Could not get lock"));
        var id = workflows.state("kept").proposal.id();
        fleet.define(Definitions.spec("kept").withInterval(Duration.ofSeconds(1)))
                .approve(id);
        awaitRecovery("kept");
        assertFalse(machines.failuresPending());

        var master = machines.hosts().getFirst();
        var before = master.text("/etc/kubernetes/pki/apiserver.crt");
        machines.killAt(point -> new Op.Remove("/etc/kubernetes/pki/etcd/server.crt").equals(point.op()));
        machines.advance(Duration.ofDays(340));
        workflows.await("the renewal", () -> {
            assertNotEquals(
                    Phase.DRIFTED,
                    workflows.phase("kept"),
                    () -> fleet.plan(workflows.state("kept")).map(Plan::diff).orElse(""));
            return !master.text("/etc/kubernetes/pki/apiserver.crt").equals(before);
        });
        awaitRecovery("kept");

        master.delete(SYSCTL);
        workflows.await("kept", Phase.DRIFTED);
        assertFalse(master.file(SYSCTL).exists());
        cancel("kept");
    }

    @Test
    void anUpgradeStopsAtAFailure_andGoesOnWhenStartedAgain() throws InterruptedException {
        var names = List.of("first", "full", "drifted");
        healthy("first");
        healthy("full").failAt(point -> point.is(Op.Install.class), Fault.diskFull());
        healthy("drifted").hosts().getFirst().delete(SYSCTL);
        var result = Usage.upgrade(fleet, names);
        assertTrue(
                result.toString().startsWith("stopped in wave 2: 1 upgraded, 0 under way, 1 failed"), result::toString);
        assertTrue(result.failed.get("full").contains("No space left"), result::toString);

        hosts.get("full").hosts().forEach(SimulatedHost::freeDisk);
        result = Usage.upgrade(fleet, names);
        assertEquals(Set.of("drifted"), result.failed.keySet(), result::toString);
        assertTrue(result.failed.get("drifted").contains("pending changes"), result::toString);
        assertEquals(List.of(), hosts.get("drifted").log());
        assertTrue(hosts.get("full")
                .hosts()
                .getFirst()
                .installed("kubelet")
                .version()
                .startsWith("1.37.4"));
    }

    @Test
    void onlyAPersonApprovesAPlanThatDestroys() throws InterruptedException {
        var machines = healthy("precious");
        var pods = "/api/v1/namespaces/default/pods";
        machines.ask("POST", pods, "application/json", "{metadata: {name: debug}, spec: {nodeName: ip-10-0-0-21}}");

        var result = Usage.upgrade(fleet, List.of("precious"));
        assertTrue(result.failed.get("precious").contains("waits for an approval"), result::toString);
        var state = workflows.state("precious");
        assertEquals(Phase.WAITING, state.phase);
        assertTrue(
                state.proposal.summary().contains("Destroys: default/debug on ip-10-0-0-21: "),
                state.proposal::summary);

        // Neither the same upgrade once more nor a nightly run takes the place of the approval.
        assertEquals(
                Set.of("precious"),
                Usage.upgrade(fleet, List.of("precious")).failed.keySet());
        fleet.define(state.spec);
        workflows.await("the nightly run", () -> {
            var next = workflows.state("precious");
            return next.due != state.due && next.phase == Phase.WAITING;
        });
        assertEquals(
                Proposal.Kind.DESTRUCTIVE, workflows.state("precious").proposal.kind());
        assertEquals(List.of(), machines.log());

        workflows.approve("precious");
        workflows.await("precious", Phase.HEALTHY);
        assertFalse(machines.ask("GET", pods + "/debug", "", "").found());
    }

    @Test
    void aLongUpgradeContinuesWithANewHistory_andNamesClustersWithoutAResult() {
        var unserved = WorkflowOptions.newBuilder()
                .setWorkflowId(ClusterWorkflow.id("c0001"))
                .setTaskQueue("no worker");
        WorkflowClient.start(
                temporal.client().newWorkflowStub(ClusterWorkflow.class, unserved.build())::keep,
                new ClusterState(Definitions.spec("c0001")));
        var upgrade = new Upgrade(Definitions.names(50), "kubernetes: 1.37.0", 5, 100, Duration.ofSeconds(1));
        var result = WorkflowStub.fromTyped(fleet.upgrade("long", upgrade)).getResult(UpgradeState.class);
        assertEquals(upgrade.clusters(), List.copyOf(result.failed.keySet()));
        assertTrue(result.failed.get("c0001").contains("no result"));
        assertTrue(result.failed.get("c0050").contains("no running workflow"));
        assertTrue(temporal.client().fetchHistory("upgrade/long").getEvents().size() < 200);
    }

    @Test
    void aFailedDownloadOfTheManifestIsTriedAgain() throws IOException, InterruptedException {
        var manifest = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: calico-node, namespace: kube-system}}"
                .getBytes(StandardCharsets.UTF_8);
        var refuse = new AtomicBoolean();
        var web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", exchange -> {
            exchange.sendResponseHeaders(refuse.getAndSet(false) ? 503 : 200, manifest.length);
            exchange.getResponseBody().write(manifest);
            exchange.close();
        });
        web.start();
        try {
            var url = URI.create("http://localhost:" + web.getAddress().getPort() + "/calico.yaml");
            var cluster = Definitions.cluster("url").with(c -> c.network(Cni.manifest("10.244.0.0/16", url)));
            hosts.put("url", SimulatedFleet.of(cluster));
            fleet.define(ClusterSpec.of(Definition.toYaml(cluster), "url"));
            workflows.await("url", Phase.WAITING);
            refuse.set(true);
            fleet.cluster("url").approve(workflows.state("url").proposal.id());
            workflows.await("url", Phase.HEALTHY);
            assertFalse(refuse.get());
        } finally {
            web.stop(0);
        }
    }

    @Test
    void whatIsTooLargeForTemporalIsRefusedAtOnce() throws InterruptedException {
        var spec = Definitions.spec("large");
        var comment = "# " + "x".repeat(997) + "\n";
        var refused = assertThrows(
                KhaException.class, () -> fleet.define(spec.withDefinition(comment.repeat(1900) + spec.definition())));
        assertTrue(refused.getMessage().startsWith("the definition would take 1,90"), refused::getMessage);

        hosts.put("large", SimulatedFleet.of(Definitions.cluster("large")));
        fleet.define(spec.withDefinition(comment.repeat(1895) + spec.definition()));
        workflows.await("large", Phase.FAILED);
        var problem = workflows.state("large").problem;
        assertTrue(problem.startsWith("the definition and its plan would take 1,9"), problem);
    }

    @Test
    void badInputIsNamed() throws InterruptedException {
        var spec = Definitions.spec("unknown");
        assertThrows(
                InvalidClusterException.class,
                () -> fleet.define(spec.withDefinition(spec.definition() + "pki: {clusterCa: {key: the key itself}}")));
        assertThrows(
                KhaException.class,
                () -> fleet.upgrade(
                        "login",
                        new Upgrade(
                                List.of("a"),
                                "programs: {apt: {uri: 'https://u:p@example.org'}}",
                                1,
                                0,
                                Duration.ofHours(1))));
        assertThrows(WorkflowNotFoundException.class, () -> workflows.phase("unknown"));
        fleet.define(spec).drill();
        workflows.await(
                "the drill's failure", () -> workflows.state("unknown").drill.contains("no login"));
        assertTrue(workflows.state("unknown").problem.startsWith("the worker has no login \"unknown\""));
    }
}
