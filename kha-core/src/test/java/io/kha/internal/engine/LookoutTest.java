package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.fixtures.Copying;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.logs.Suspects;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.step.Advice;
import io.kha.internal.step.AwaitedRelease;
import io.kha.internal.step.StepId;
import io.kha.step.Check;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.RunState;
import io.kha.transport.Transport;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host on which no wait and no command succeeds, and whose logs may say why. */
class LookoutTest implements Transport {
    private static final String AGAIN = ", then try again (finished steps are not repeated)";
    private static final Op INIT = Awaiting.KUBEADM.on(
            new Op.Exec(List.of("kubeadm", "init"), null, "kubeadm-init", Duration.ofMinutes(10), Map.of()));

    private final Bench bench = new Bench();
    private final List<String> stopped = new ArrayList<>();
    private Map<String, String> logs = Map.of();
    private Duration waited = Duration.ZERO;
    private final List<Event> events = new ArrayList<>();
    private int open;
    private boolean podsFail;

    private static Map<String, String> ends(String program, String words) {
        return Map.of(program, program + " unit " + words + "\n" + program + " unit x.service: Failed with result\n");
    }

    private static Op await(String what, Awaiting programs) {
        return programs.until(what, List.of("false"), Duration.ofMinutes(3), Duration.ofSeconds(1));
    }

    private Diagnostic failure(Op... ops) {
        return failure(bench.cluster, ops);
    }

    private Diagnostic failure(Cluster cluster, Op... ops) {
        return failure(cluster, "own/step", ops);
    }

    private Diagnostic failure(Cluster cluster, String id, Op... ops) {
        var step = Bench.step(id, List.of(), (_, _) -> Decision.change("to do", List.of(ops)));
        try (var kha =
                Kha.over(this, o -> o.executor(Runnable::run).recipe(Recipe.of(List.of(Bench.on("m1", step)))))) {
            return ((Outcome.Failed) kha.apply(kha.plan(cluster).acceptingAllLosses(cluster.name()), events::add))
                    .failure();
        } finally {
            assertEquals(0, open, "connections are closed");
        }
    }

    @Test
    void aScriptSaysWhatItWaitsFor() {
        failure(new Op.Exec(List.of("kubeadm"), null, "upgrade", Duration.ofMinutes(1), Map.of()));
        assertEquals(
                List.of("a quorum without m3"),
                events.stream()
                        .flatMap(it -> it instanceof Event.Waiting waiting
                                ? Stream.of(waiting.seen())
                                : Stream.<String>empty())
                        .distinct()
                        .toList());
    }

    @Test
    void aWaitEndsSoonWhenItsProgramFailsForGood() {
        logs = ends("etcd", "write wal: no space left on device");
        var failure = failure(await("etcd has a quorum", Awaiting.ETCD));
        assertEquals(
                "kha stopped waiting: a component keeps failing\netcd on m1 keeps crashing:\n"
                        + "  write wal: no space left on device",
                failure.output().strip());
        assertEquals("free space on the host" + AGAIN, failure.remedy());
        assertEquals(Duration.ofSeconds(35), waited);
    }

    @Test
    void helmIsStoppedWhenTheImageOfAHookCannotBePulled() {
        var namespace = "/api/v1/namespaces/shop";
        logs = Map.of(
                namespace
                        + "/secrets?labelSelector=owner%3Dhelm,name%3Dshop,status!%3Dsuperseded,status!%3Ddeployed,status!%3Dfailed",
                "{\"items\": [{}]}",
                namespace + "/pods",
                """
                {"items": [{"metadata": {"name": "migrate", "annotations": {"helm.sh/hook": "pre-install"}},
                  "status": {"containerStatuses": [{"image": "shop:2", "state": {"waiting": {"reason": "ErrImagePull"}}}]}}]}
                """);
        var helm = new AwaitedRelease("shop", "shop", true, Duration.ofMinutes(10))
                .on(new Op.Exec(List.of("helm"), null, "helm", Duration.ofMinutes(35), Map.of()));
        var output = failure(bench.cluster, "chart/shop", helm).output();
        assertTrue(
                output.contains("kha stopped the command: a pod keeps failing\npod migrate: the image shop:2"), output);
        assertEquals(List.of("kha-helm.service"), stopped);
        assertEquals(Duration.ofSeconds(65), waited);
    }

    @ParameterizedTest
    @CsvSource({"NODES_READY, true", "DNS_READY, true", "DRAINS_PACED, false", "DRAINS_ENDED, false"})
    void theUsersPodsGetTheWholeTimeoutOfADrain(StepId step, boolean endsEarly) {
        podsFail = true;
        var output = failure(bench.cluster, step.id(), await("pods are ready", Awaiting.API))
                .output();
        assertEquals(endsEarly, output.contains("the pod crashes"), output);
    }

    @Test
    void anotherProgramThatFailsEndsNoWait() {
        logs = ends("kubelet", "Error: unknown flag");
        assertFalse(failure(await("etcd has a quorum", Awaiting.ETCD)).output().contains("unknown flag"));
        assertEquals(Duration.ofMinutes(3), waited);
    }

    @Test
    void aUsersWaitBringsTheErrorsOfTheUnitThatItsStepStarted_withoutSecrets() {
        logs = ends("shop", "cannot log in with correct-horse-battery");
        var failure = failure(
                new Op.WriteFile("/etc/shop", "0600", "root:root", Content.of(Secret.of("correct-horse-battery"))),
                new Op.Unit("shop.service", Op.Unit.Action.RESTART),
                new Op.Await("orders are taken", List.of("false"), Duration.ofMinutes(3), Duration.ofSeconds(1)));
        assertTrue(
                failure.output().contains("shop on m1 keeps crashing:\n  cannot log in with ******"), failure::output);
        assertEquals("fix the cause shown above" + AGAIN, failure.remedy());
    }

    @Test
    void aFirstKubeadmIsStopped_soThatTheNextApplyDoesNotJoinIt() {
        logs = ends("kubelet", "Error: unknown flag: --nope");
        var failure = failure(INIT);
        assertEquals(List.of("kha-kubeadm-init.service"), stopped);
        assertEquals(
                "3\n4\n5\n6\n7\nkha stopped the command: a component keeps failing\nkubelet on m1 keeps crashing:\n  Error: unknown flag: --nope",
                failure.output().strip());
        assertEquals("fix the cause shown above" + AGAIN, failure.remedy());
    }

    @Test
    void aCopyOfAnOperationWaitsForTheSamePrograms() {
        logs = ends("kubelet", "Error: unknown flag: --nope");
        assertTrue(
                failure(Copying.copy(await("it runs", Awaiting.NODE))).output().contains("--nope"));
        failure(Copying.copy(INIT));
        assertEquals(List.of("kha-kubeadm-init.service"), stopped);
    }

    @Test
    void aCopyOfACommandHasItsAdvice() {
        var upgrade = Advice.IGNORE_PREFLIGHT.on(HostScript.of("upgrade").detached(Duration.ofMinutes(1), Map.of()));
        var result = new OpResult(1, "", "[ERROR Mem]: too little\n[ERROR NumCPU]: too few");
        var cluster = Cluster.builder("prod")
                .kubernetes("1.36.2")
                .masters(Host.of("10.0.0.1"))
                .network(bench.cluster.network())
                .build(Wording.COMMAND);
        var remedy = FailureRemedies.of(Host.of("10.0.0.1"), Copying.copy(upgrade), result, Cause.NONE, cluster)
                .text(Wording.COMMAND);
        assertTrue(remedy.contains("ignorePreflight: [Mem, NumCPU]"), remedy);
    }

    @Test
    void anUpgradeGoesOn_andTheRemedySaysSo() {
        logs = ends("kubelet", "Error: unknown flag: --nope");
        var failure = failure(HostScript.of("upgrade")
                .awaiting(Awaiting.KUBEADM.toTheEnd())
                .detached(Duration.ofMinutes(25), Map.of()));
        assertEquals(List.of(), stopped);
        assertEquals(Duration.ofSeconds(35), waited);
        assertTrue(failure.remedy().contains("`systemctl is-active kha-upgrade.service`"), failure::remedy);
    }

    @Test
    void aFailingSchedulerDoesNotStopTheRestartOfAnApiserver() {
        logs = ends("kube-scheduler", "Error: unknown flag: --nope");
        failure(new StaticPods(bench.cluster)
                .restartApiserver(bench.cluster.masters().getFirst()));
        assertEquals(List.of(), stopped);
        assertEquals(Duration.ofMinutes(10), waited);
    }

    @Test
    void theWaitForADrainedNodeEndsSoonWhenItsRuntimeFailsForGood() {
        logs = ends(Suspects.ofNode(bench.cluster).get(1), "failed to load its configuration");
        failure(HostScript.of("await-node").awaiting(Awaiting.MASTER).detached(Duration.ofMinutes(11), Map.of()));
        assertEquals(List.of("kha-await-node.service"), stopped);
    }

    @Test
    void errorsThatEndNoWaitComeWithItsFailure_andAreNotCalledACause() {
        logs = Map.of("containerd", "containerd unit level=error msg=slow\n");
        var failure = failure(INIT);
        assertEquals(
                "the last errors of containerd on m1:\n  level=error msg=slow",
                failure.output().strip());
        assertEquals(
                "the command was stopped after 600 s, and kha found no cause: look for it in the host's logs, which"
                        + " kha.diagnose(cluster, file) collects" + AGAIN,
                failure.remedy());
    }

    @Test
    void timeoutsWithoutACauseNameTheSettingForSlowHosts_unlessTheyAreTheNetworks() {
        logs = Map.of(
                "containerd", "containerd unit level=error msg=\"context deadline exceeded\"\n",
                "kubelet", "kubelet unit net/http: TLS handshake timeout\n");
        assertEquals(
                "no component has failed, but the logs show timeouts, so the host may be too slow or overloaded: give it more CPU, memory or a faster disk, or let kubeadm wait longer, for example with"
                        + " .kubeadm(k -> k.timeout(Duration.ofMinutes(15)))" + AGAIN,
                failure(INIT).remedy());
        var patient = bench.cluster.with(c -> c.kubeadm(k -> k.timeout(Duration.ofMinutes(25))));
        assertTrue(failure(patient, INIT).remedy().contains("Duration.ofMinutes(30)"));
        var longest = bench.cluster.with(c -> c.kubeadm(k -> k.timeout(Duration.ofMinutes(30))));
        assertTrue(failure(longest, INIT).remedy().endsWith("a faster disk" + AGAIN));
        logs = Map.of("kubelet", "kubelet unit dial tcp 10.0.0.80:8443: connect: connection timed out\n");
        assertTrue(failure(INIT).remedy().contains("kha found no cause"));
    }

    @Test
    void aUnitThatEndsAtOnceIsNotTakenForARevertedChange() {
        logs = ends("etcd", "write wal: no space left on device");
        var failure = failure(new Op.Unit("kha-etcd.service", Op.Unit.Action.START_NO_WAIT));
        assertEquals(
                "the step still finds something to change after it was applied: to do\netcd on m1 has exited with an error:\n"
                        + "  write wal: no space left on device",
                failure.output().strip());
        assertEquals("free space on the host" + AGAIN, failure.remedy());
    }

    @Test
    void anApiThatDoesNotAnswerIsExplainedByTheMastersLogs() {
        logs = ends("kubelet", "Error: the certificate has expired");
        bench.fleet.host("m1").write("/etc/kubernetes/admin.conf", "a kubeconfig");
        var nodes = new Read.Api("/api/v1/nodes");
        var check = new Asking("own/nodes", nodes);
        try (var kha = Kha.over(
                this,
                o -> o.executor(Runnable::run).recipe(Recipe.of(List.of())).check(check))) {
            var findings = kha.verify(bench.cluster).findings().toString();
            assertTrue(
                    findings.contains("kubelet on m1 has exited with an error: Error: the certificate has expired"),
                    findings);
        }
    }

    private record Asking(String id, Read<?> read) implements Check {
        @Override
        public Collection<Host> hosts(Cluster cluster) {
            return List.of(Fleet.API);
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(read);
        }

        @Override
        public List<Diagnostic> findings(Fleet fleet) {
            return List.of();
        }
    }

    @Override
    public Clock clock() {
        return bench.fleet.clock();
    }

    @Override
    public Connection connect(Host host) throws InterruptedException {
        open++;
        return new Stuck(bench.fleet.connect(host));
    }

    private final class Stuck implements Connection {
        private final Connection simulated;

        Stuck(Connection simulated) {
            this.simulated = simulated;
        }

        @Override
        public Reply execute(Batch batch, Watch watch) throws InterruptedException {
            if (batch.reads().equals(List.of(new Read.Run("upgrade")))) {
                var state = new RunState(RunState.Status.RUNNING, "", -1, "Preparing\nwaiting: a quorum without m3\n");
                return new Reply(List.of(), Map.of(batch.reads().getFirst(), state));
            }
            if (batch.ops().isEmpty()) {
                return batch.reads().size() == 1
                                && batch.reads().getFirst() instanceof Read.Command read
                                && (LastErrors.is(read) || read.argv().contains("--raw"))
                        ? logged(read)
                        : simulated.execute(batch, watch);
            }
            if (batch.ops().getFirst() instanceof Op.Exec exec && exec.argv().containsAll(HostLogs.STOP)) {
                stopped.add(exec.argv().get(HostLogs.STOP.size()));
                return new Reply(List.of(new OpResult(0, "", "")), Map.of());
            }
            var results = new ArrayList<OpResult>();
            for (var op : batch.ops()) {
                watch.begin(results.size());
                results.add(
                        !(op instanceof Op.Await || op instanceof Op.Exec)
                                ? new OpResult(0, "", "")
                                : inVain(op, watch));
            }
            return new Reply(results, Map.of());
        }

        private Reply logged(Read.Command read) {
            var out = String.join(
                    "",
                    read.argv().stream()
                            .map(word -> logs.getOrDefault(word, ""))
                            .toList());
            return new Reply(List.of(), Map.of(read, new CommandAnswer(0, out, "")));
        }

        private OpResult inVain(Op op, Watch watch) throws InterruptedException {
            while (waited.compareTo(op.timeout()) < 0) {
                waited = waited.plusSeconds(5);
                bench.fleet.advance(Duration.ofSeconds(5));
                var why = podsFail && watch.givesUp("the pod crashes") ? "pods" : watch.hopeless(Map.of());
                if (!why.isEmpty() || !stopped.isEmpty()) {
                    return new OpResult(1, "", why.isEmpty() ? "1\n2\n3\n4\n5\n6\n7\n" : "kha stopped waiting: " + why);
                }
            }
            return new OpResult(137, "", "");
        }

        @Override
        public Lease lease(String holder, boolean breaking) throws InterruptedException {
            return simulated.lease(holder, breaking);
        }

        @Override
        public Lease leaseAgain(String holder) throws InterruptedException {
            return simulated.leaseAgain(holder);
        }

        @Override
        public Tunnel tunnel(String address, int port) throws InterruptedException {
            return simulated.tunnel(address, port);
        }

        @Override
        public void close() {
            open--;
            simulated.close();
        }
    }
}
