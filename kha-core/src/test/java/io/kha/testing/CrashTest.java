package io.kha.testing;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Diagnostic;
import io.kha.Outcome;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.faults.Observer;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Watch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever is interrupted, wherever: one apply more ends in the same state as if nothing had happened. */
@Tag("slow")
class CrashTest {

    /** Only every so many trials run; {@code -Dkha.stride=1} takes all. Odd, so that points before and after an operation alternate. */
    private static final int STRIDE = Sample.stride(7);

    private interface Try {
        void run() throws InterruptedException;
    }

    /** Every operation of a bring-up, on hosts and on the cluster, in order. */
    private static List<Point> operations() {
        var lab = new Lab();
        var points = new ArrayList<Point>();
        lab.fleet.failAlways(p -> p.kind() == Point.Kind.OP && !points.add(p), Fault.exit(1, "never"));
        lab.apply().orThrow();
        return points;
    }

    private static List<String> names(Lab lab) {
        return lab.fleet.hosts().stream().map(SimulatedHost::name).toList();
    }

    /** A fleet on which the first operations were done, and then the controller died. */
    private static Lab after(List<Point> operations, int done) throws InterruptedException {
        var lab = new Lab();
        for (var point : operations.subList(0, done)) {
            try (var connection = onApi(point)
                    ? lab.fleet.cluster().orElseThrow()
                    : lab.fleet.connect(lab.cluster.host(point.host()))) {
                long epoch = connection.lease("dead", false).epoch();
                connection.execute(new Batch(List.of(point.op()), List.of(), epoch), Watch.NONE);
            }
        }
        return lab;
    }

    private static boolean onApi(Point point) {
        return point.host().equals(Fleet.API.name());
    }

    private static void converges(Lab lab) {
        try (var kha = lab.kha()) {
            var plan = kha.plan(lab.cluster);
            assertEquals(
                    List.of(),
                    plan.problems().stream().filter(Diagnostic::isError).toList());
            var outcome = kha.apply(plan);
            assertInstanceOf(Outcome.Applied.class, outcome, () -> said(outcome));
        }
        lab.isDone();
    }

    private static String said(Outcome outcome) {
        return outcome instanceof Outcome.Failed f ? f.failure().message() : outcome.toString();
    }

    /** Runs the trials and tells of all that fail. */
    private static void all(List<Try> trials) {
        var failures = new ConcurrentSkipListMap<Integer, String>();
        IntStream.range(0, trials.size())
                .filter(i -> i % STRIDE == Sample.offset(STRIDE))
                .parallel()
                .forEach(i -> {
                    try {
                        trials.get(i).run();
                    } catch (AssertionError | InterruptedException e) {
                        failures.put(i, e.toString());
                    }
                });
        assertTrue(failures.isEmpty(), () -> failures.size() + " of " + trials.size() + " fail: " + failures);
    }

    /** Counts operations on hosts and on the cluster, and kills the controller before or after one of them. */
    private static final class Killer implements Observer {
        private final SimulatedFleet fleet;
        private final int before;
        private final int after;
        private int begun;
        private int ended;

        Killer(SimulatedFleet fleet, int before, int after) {
            this.fleet = fleet;
            this.before = before;
            this.after = after;
            fleet.parts().observe(this);
        }

        @Override
        public void before(SimulatedHost host, Op op, long epoch) {
            begins();
        }

        @Override
        public void after(SimulatedHost host, Op op, OpResult result) {
            ends();
        }

        @Override
        public void acts(Op op, String writer) {
            begins();
        }

        @Override
        public void acted(Op op, OpResult result) {
            ends();
        }

        private void begins() {
            if (++begun == before) {
                throw fleet.parts().die();
            }
        }

        private void ends() {
            if (++ended == after) {
                throw fleet.parts().die();
            }
        }
    }

    @Test
    @TakesTurns
    void theControllerDiesBeforeAndAfterEveryOperation() {
        var lab = new Lab();
        var all = new Killer(lab.fleet, 0, 0);
        lab.apply().orThrow();
        var operations = operations();
        assertEquals(operations.size(), all.ended, "every operation of the recipe is counted");
        assertEquals(
                MapsApi.MAPS.size(),
                operations.stream().filter(p -> onApi(p) && p.is(Op.Api.class)).count(),
                "writes to the API among them");
        assertTrue(all.ended > 150, "a bring-up has many operations");
        var trials = new ArrayList<Try>();
        var died = new AtomicInteger();
        for (int i = 1; i <= all.ended; i++) {
            int nth = i;
            trials.add(() -> dies(nth, 0, died));
            trials.add(() -> dies(0, nth, died));
        }
        all(trials);
        assertEquals((trials.size() - 1 - Sample.offset(STRIDE)) / STRIDE + 1, died.get(), "in each trial");
    }

    @ParameterizedTest
    @EnumSource(names = {"UPGRADE", "MASTER_REPLACED", "POOLS", "REPLACED_UNDER_PROXIES"})
    @TakesTurns
    void theControllerDiesAfterEveryOperationOnARunningCluster(Trial.Kind kind) {
        var whole = Trial.prepared(kind);
        var counted = new Killer(whole.fleet, 0, 0);
        whole.apply().orThrow();
        assertTrue(counted.ended > 50);
        all(IntStream.rangeClosed(1, counted.ended)
                .<Try>mapToObj(nth -> () -> {
                    var lab = Trial.prepared(kind);
                    var killer = new Killer(lab.fleet, 0, nth);
                    assertThrows(Killed.class, lab::apply);
                    assertEquals(nth, killer.ended);
                    var invariants = new Invariants(lab.fleet, lab.cluster.masters());
                    converges(lab);
                    assertEquals(List.of(), invariants.broken());
                })
                .toList());
    }

    @Test
    void aRuntimeThatIsInstalledButOffIsAskedForItsImagesOnceItRuns() {
        var lab = Trial.prepared(Trial.Kind.MASTER_REPLACED);
        lab.fleet.failAt(
                p -> p.op() != null && p.op().describe().equals("systemd: enable containerd.service"),
                Fault.exit(1, "stumbled"));
        assertInstanceOf(Outcome.Failed.class, lab.apply());
        converges(lab);
    }

    @Test
    void aHostWithTwoFamiliesLosesPowerWhileItGetsItsNetwork() {
        for (var operation : List.of("sysctl net.ipv6.conf.all.forwarding", "write /usr/local/sbin/kha-pod-routes")) {
            var lab = Trial.prepared(Trial.Kind.DUAL_STACK);
            lab.fleet.failAt(
                    p -> p.op() != null && p.op().describe().startsWith(operation), Fault.of(Fault.Kind.CRASH_AFTER));
            assertInstanceOf(Outcome.Failed.class, lab.apply(), operation);
            lab.fleet.hosts().forEach(lab.fleet::boot);
            converges(lab);
        }
    }

    @Test
    void aKubeadmThatIsCutOffBringsNoKubeProxyWhenItRunsAgain() {
        var lab = Trial.prepared(Trial.Kind.IN_A_CLOUD);
        lab.fleet.failAt(p -> p.phase().equals("init/mark-control-plane"), Fault.of(Fault.Kind.CRASH_BEFORE));
        assertInstanceOf(Outcome.Failed.class, lab.apply());
        lab.fleet.hosts().forEach(lab.fleet::boot);
        converges(lab);
        assertEquals(
                404,
                lab.fleet
                        .ask("GET", "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy", "", "")
                        .status());
    }

    private static void dies(int before, int after, AtomicInteger died) {
        var lab = new Lab();
        var killer = new Killer(lab.fleet, before, after);
        assertThrows(Killed.class, lab::apply);
        assertEquals(Math.max(before, after), before > 0 ? killer.begun : killer.ended);
        died.incrementAndGet();
        lab.fleet.parts().observe(Observer.NONE);
        converges(lab);
    }

    /** Each operation on the first host that it is done on. */
    @Test
    @TakesTurns
    void theHostLosesPowerAfterAnyOperation() {
        var operations = operations();
        var different = new HashSet<String>();
        var trials = new ArrayList<Try>();
        for (int i = 0; i < operations.size(); i++) {
            int last = i;
            if (!onApi(operations.get(i))
                    && different.add(operations.get(i).op().describe())) {
                trials.add(() -> {
                    var lab = after(operations, last + 1);
                    var host = lab.fleet.host(operations.get(last).host());
                    lab.fleet.crash(host);
                    lab.fleet.boot(host);
                    converges(lab);
                });
            }
        }
        all(trials);
    }

    /**
     * On every host at once, and on the way to the API, the connection breaks three times from its n-th operation on: before an
     * operation, after one, and while the host runs on. The run itself goes on.
     */
    @Test
    @TakesTurns
    void theConnectionBreaksAtAnyOperation() {
        var operations = operations();
        var trials = new ArrayList<Try>();
        int longest = new Lab()
                .fleet.hosts().stream()
                        .mapToInt(h -> (int) operations.stream()
                                .filter(p -> p.host().equals(h.name()))
                                .count())
                        .max()
                        .orElseThrow();
        for (int i = -1; i <= longest; i++) {
            int nth = i;
            trials.add(() -> {
                var lab = new Lab();
                var places = new ArrayList<>(names(lab));
                places.add(Fleet.API.name());
                for (var place : places) {
                    breakAt(lab, place, nth, Fault.lostBefore());
                    breakAt(lab, place, nth + 1, Fault.lostAfter());
                    breakAt(lab, place, nth + 2, Fault.of(Fault.Kind.LOST_RUNNING_ON));
                }
                var outcome = lab.apply();
                assertInstanceOf(Outcome.Applied.class, outcome, () -> nth + ": " + said(outcome));
                lab.isDone();
            });
        }
        all(trials);
    }

    private static void breakAt(Lab lab, String host, int nth, Fault failure) {
        lab.fleet.failAt(p -> p.kind() == Point.Kind.OP && p.host().equals(host) && p.index() == nth, failure);
    }

    @Test
    void aRunThatEndsAfterItWasSeenUnderWayIsNotBegunAgain() {
        var lab = new Lab();
        var invariants = new Invariants(lab.fleet, lab.cluster.masters());
        for (var host : names(lab)) {
            lab.fleet.failAt(p -> p.host().equals(host) && kubeadm(p), Fault.of(Fault.Kind.LOST_RUNNING_ON));
        }
        var ended = new ArrayList<String>();
        lab.fleet.failAlways(
                p -> {
                    if (kubeadm(p) && lab.fleet.host(p.host()).parts().detached.run()) {
                        ended.add(p.host());
                    }
                    return false;
                },
                Fault.exit(1, "never"));
        lab.apply().orThrow();
        assertEquals(names(lab).size(), ended.size(), "each comes to its end just before it is asked for again");
        assertEquals(List.of(), invariants.broken());
        lab.isDone();
    }

    private static boolean kubeadm(Point point) {
        return point.op() instanceof Op.Exec exec && exec.describe().startsWith("run kubeadm");
    }

    /** kubeadm is interrupted as it begins any of its phases, on any host. */
    @ParameterizedTest
    @EnumSource(names = {"EXIT", "CRASH_BEFORE"})
    void kubeadmIsInterruptedInAnyPhase(Fault.Kind kind) {
        var phases = new ArrayList<Point>();
        var first = new Lab();
        first.fleet.failAlways(p -> p.kind() == Point.Kind.PHASE && !phases.add(p), Fault.exit(1, "never"));
        first.apply().orThrow();
        assertTrue(phases.size() > 10, "kubeadm has many phases");
        var trials = new ArrayList<Try>();
        for (var phase : phases) {
            trials.add(() -> {
                var lab = new Lab();
                lab.fleet.failAt(phase::equals, new Fault(kind, 1, "interrupted"));
                assertInstanceOf(Outcome.Failed.class, lab.apply(), phase::toString);
                assertFalse(lab.fleet.failuresPending());
                lab.fleet.hosts().forEach(lab.fleet::boot);
                converges(lab);
            });
        }
        all(trials);
    }

    /** Which files are lost, torn or whole depends on how many were not flushed, so up to three more are written. */
    @Test
    void whateverAPowerCutLeavesOfKubeadmsFilesTheStateIsTheSame() {
        var phases = new ArrayList<Point>();
        var first = new Lab();
        first.fleet.failAlways(p -> p.kind() == Point.Kind.PHASE && !phases.add(p), Fault.exit(1, "never"));
        first.apply().orThrow();
        var wanted = State.of(first.fleet);
        phases.removeIf(phase -> phase.host().equals("ip-10-0-0-3")); // it joins as the second master does
        var trials = new ArrayList<Try>();
        for (var phase : phases) {
            IntStream.range(0, 4)
                    .forEach(more -> trials.add(() -> {
                        var lab = new Lab();
                        var host = lab.fleet.host(phase.host());
                        lab.fleet.failAt(
                                p -> {
                                    if (p.equals(phase)) {
                                        IntStream.range(0, more).forEach(i -> host.write("/tmp/" + i, ""));
                                    }
                                    return p.equals(phase);
                                },
                                Fault.of(Fault.Kind.CRASH_BEFORE));
                        assertInstanceOf(Outcome.Failed.class, lab.apply(), phase::toString);
                        lab.fleet.boot(host);
                        converges(lab);
                        assertEquals(List.of(), State.difference(wanted, State.of(lab.fleet)), phase + " " + more);
                    }));
        }
        all(trials);
    }

    @Test
    void aHostThatKeepsBreakingFailsTheRunAndTheNextOneGoesOn() {
        var lab = new Lab();
        lab.fleet.failAlways(p -> p.is(Op.Install.class) && p.host().equals("ip-10-0-0-2"), Fault.lostBefore());
        var failed = assertInstanceOf(Outcome.Failed.class, lab.apply());
        assertEquals("ip-10-0-0-2", failed.failure().host());
        assertFalse(failed.remaining().isEmpty());
        lab.fleet.clearFailures();
        converges(lab);
    }
}
