package io.kha.internal.engine;

import static io.kha.internal.engine.Bench.*;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.Cancellation;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Messages;
import io.kha.Outcome;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class SentChangesTest {
    private final Bench bench = new Bench();
    private final Placement[] steps = {
        on("m1", file("/opt/a", "x")),
        on("m1", file("/opt/b", "x")),
        on("m1", file("/opt/c", "x")),
        on("m2", file("/opt/d", "x")).after("file/opt/c")
    };

    private Outcome.Failed failed(Kha kha) {
        return assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(bench.cluster)));
    }

    @Test
    void stepsAheadOfAFailedOperationCount() {
        bench.fleet.failAt(p -> p.op() instanceof Op.WriteFile it && it.path().equals("/opt/b"), Fault.exit(1, "no"));
        try (var kha = bench.kha(steps)) {
            var failed = failed(kha);
            assertEquals(1, failed.changes());
            assertEquals(kha.plan(bench.cluster).changes(), failed.remaining().changes());
            assertEquals(List.of("m1"), failed.toMap().get("changedHosts"));
            var text = Messages.of(failed);
            assertTrue(
                    text.endsWith("3 remain (1 may be partly applied: \"file/opt/b\" on m1); changes were sent to m1"),
                    text);

            var again = kha.apply(failed.remaining(), _ -> {}, Cancellation.after(Duration.ZERO));
            assertEquals(
                    List.of(), assertInstanceOf(Outcome.Cancelled.class, again).changedHosts());
            assertEquals(3, kha.apply(failed.remaining()).orThrow().changes());
        }
    }

    @Test
    void stepsAheadOfAFailedSecondCheckCount() {
        var endless = step("endless", List.of(), (_, _) -> Decision.change("again", run(Map.of(), "true")));
        try (var kha = bench.kha(steps[0], on("m1", endless), steps[1])) {
            var failed = failed(kha);
            assertEquals(List.of(1, 2), List.of(failed.changes(), failed.unverified()));
        }
    }

    @Test
    void aHostThatDiesInItsBatchIsNamed() {
        bench.fleet.failAt(p -> p.op() instanceof Op.WriteFile it && it.path().equals("/opt/b"), Fault.powerCut());
        try (var kha = bench.kha(steps)) {
            var failed = failed(kha);
            assertEquals(List.of("m1"), failed.changedHosts());
            assertEquals(3, failed.unverified(), "a host that is only cut off runs its batch to the end");
        }
    }

    @Test
    void aHostThatDiesIsTheCauseAndNotItsOperation() {
        bench.fleet.failAt(p -> p.is(Op.WriteFile.class), Fault.powerCut());
        try (var kha = bench.kha(steps)) {
            var why = failed(kha).diagnostics().getFirst();
            assertEquals(List.of("m1"), why.hosts());
            assertTrue(why.headline().startsWith("m1: no route"), why::toJson);
            assertTrue(why.details().getFirst().contains("write /opt/a"), why::toJson);
            assertTrue(why.remedy().startsWith("make m1 reachable, then plan again"), why::toJson);
            assertEquals(
                    "[manual make-reachable [m1], call retry {plan=new}]",
                    why.remedies().getFirst().actions().toString());
        }
    }

    @Test
    void aCancelledApplyNamesTheRunningHostAndNotTheQueuedOnes() {
        var cancelled = cancelledInTheFirstBatch(new CountDownLatch(1));
        assertEquals(List.of("m1"), cancelled.changedHosts());
        assertEquals(1, cancelled.unverified());
    }

    @Test
    void queuedHostsDoNotBeginAfterACancellation() {
        assertEquals(
                List.of("m1"), cancelledInTheFirstBatch(new CountDownLatch(0)).changedHosts());
        assertEquals("", bench.fleet.host("m2").text("/opt/a"));
    }

    /** The batch waits outside the simulated fleet, whose lock would hold up the engine too. */
    private Outcome.Cancelled cancelledInTheFirstBatch(CountDownLatch released) {
        var stop = Cancellation.create();
        var hosts = new ForwardingTransport(bench.fleet) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                return new ForwardingConnection(connection) {
                    @Override
                    public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
                        if (batch.ops().stream().anyMatch(Op.WriteFile.class::isInstance)) {
                            stop.cancel();
                            released.await();
                        }
                        return super.execute(batch, watch);
                    }
                };
            }
        };
        var recipe = Recipe.of(List.of(everywhere(file("/opt/a", "x"))));
        try (var kha = Kha.over(hosts, o -> o.parallelism(1).recipe(recipe))) {
            return assertInstanceOf(Outcome.Cancelled.class, kha.apply(kha.plan(bench.cluster), _ -> {}, stop));
        }
    }
}
