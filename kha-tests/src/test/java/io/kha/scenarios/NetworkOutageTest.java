package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Event;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The machine that runs kha loses its network for almost two minutes during an upgrade. */
@Tag("slow")
class NetworkOutageTest {
    private static final Cluster OLD = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), Host.of("m3", "10.0.0.3"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16")));
    private static final Cluster NEW = OLD.with(c -> c.kubernetes("1.36.3")
            .maintenance(m -> m.afterReturn(Gate.command("synced").timeout(Duration.ofSeconds(20)))));
    private static final List<Fault.Kind> BREAKS =
            List.of(Fault.Kind.LOST_BEFORE, Fault.Kind.LOST_AFTER, Fault.Kind.LOST_RUNNING_ON);

    /** Simulated hosts behind a link. When it goes down, idle connections and their locks end too. */
    private static final class Link extends ForwardingTransport {
        final SimulatedFleet fleet;
        final List<Point> points = new ArrayList<>();
        final List<Event> events = new ArrayList<>();
        private final List<Connection> open = new ArrayList<>();
        private Instant back = Instant.MIN;
        private int gateCalls;

        Link(SimulatedFleet fleet) {
            super(fleet);
            this.fleet = fleet;
            fleet.program("synced", (_, _, _) -> ++gateCalls % 2 == 0 ? Program.ok("") : Program.failed(1, ""));
        }

        @Override
        protected Connection wrap(Host host, Connection connection) {
            open.add(connection);
            return connection;
        }

        boolean goDown() {
            back = clock().instant().plusSeconds(115);
            return true;
        }

        boolean isDown() {
            boolean down = clock().instant().isBefore(back);
            if (down) {
                open.forEach(Connection::close);
                open.clear();
            }
            return down;
        }

        void apply(Cluster wanted, Predicate<Point> where, Fault first, Fault meanwhile) {
            try (var kha = Kha.over(this, o -> o.executor(Runnable::run))) {
                var plan = Plan.read(wanted, kha.plan(wanted).toJson());
                fleet.failAlways(point -> points.add(point) && isDown(), meanwhile);
                fleet.failAt(point -> where.test(point) && goDown(), first);
                var outcome = kha.apply(confirmed(plan), events::add);
                assertInstanceOf(Outcome.Applied.class, outcome, outcome::toString);
                fleet.clearFailures();
                var next = kha.plan(wanted);
                assertTrue(next.isUpToDate(), next::diff);
                assertFalse(next.updatesHistory(), events::toString);
            }
        }

        void assertWaited() {
            assertTrue(events.toString().contains("waiting up to 120 s for a connection"), events::toString);
        }
    }

    private static Link outageAt(int index, Point point) {
        var link = new Link(Built.fleet(OLD));
        var first = point.op() == null ? Fault.lostBefore() : Fault.of(BREAKS.get(index / 2 % BREAKS.size()));
        link.apply(NEW, _ -> link.points.size() > index, first, index % 2 == 0 ? Fault.lostBefore() : Fault.silence());
        return link;
    }

    private static List<Point> points() {
        var link = new Link(Built.fleet(OLD));
        link.apply(NEW, _ -> false, Fault.lostBefore(), Fault.lostBefore());
        return link.points;
    }

    /** All points with {@code -Dkha.stride=1}. */
    @TestFactory
    @TakesTurns
    Stream<DynamicTest> anUpgradeGoesOnFromAnyPoint() {
        var points = points();
        int stride = Sample.stride(points.size() / 10 | 1);
        return IntStream.range(0, points.size())
                .filter(i -> i % stride == Sample.offset(stride) || i == 0 || i == points.size() - 1)
                .mapToObj(i -> DynamicTest.dynamicTest(
                        i + " " + points.get(i).host() + " " + points.get(i).kind(),
                        () -> assertTrue(outageAt(i, points.get(i)).back.isAfter(Instant.MIN))));
    }

    @Test
    void theOutageDoesNotCountAgainstAGatesTimeout() {
        var link = new Link(Built.fleet(OLD));
        Predicate<Point> gate =
                point -> point.op() instanceof Op.Exec exec && exec.argv().contains("kha-gate");
        link.apply(NEW, gate, Fault.lostBefore(), Fault.lostBefore());
        link.assertWaited();
    }

    @Test
    void aWriteToTheApiIsReadBack() {
        var link = new Link(SimulatedFleet.of(OLD));
        link.apply(OLD, point -> point.is(Op.Api.class), Fault.lostAfter(), Fault.lostBefore());
        link.assertWaited();
        var writes = link.points.stream()
                .filter(point -> point.is(Op.Api.class))
                .map(Point::op)
                .toList();
        assertEquals(0, writes.lastIndexOf(writes.getFirst()));
    }

    @Test
    void aWaitOnTheApiStartsOverWhenAnIdleHostIsBack() {
        var link = new Link(SimulatedFleet.of(OLD));
        var worker = link.fleet.host("w1");
        link.fleet.failAlways(
                point -> {
                    if (point.is(Op.AwaitCondition.class) && link.back.equals(Instant.MIN)) {
                        link.back = link.clock().instant();
                        link.fleet.crash(worker);
                    } else if (!worker.reachable() && link.clock().instant().isAfter(link.back.plusSeconds(60))) {
                        link.fleet.boot(worker);
                    }
                    return false;
                },
                Fault.lostBefore());
        link.apply(OLD, _ -> false, Fault.lostBefore(), Fault.lostBefore());
        link.assertWaited();
    }

    @Test
    @TakesTurns
    void thePlanOfAStageWaitsForHostsAndNames_andAnOrdinaryPlanDoesNot() {
        var link = new Link(Built.fleet(OLD));
        link.fleet.failAlways(_ -> link.isDown(), Fault.lostBefore());
        var named = NEW.with(c -> c.workers(Host.of("w1", "w1.example.org")));
        try (var kha = Kha.over(
                link,
                o -> o.executor(Runnable::run)
                        .resolver(_ -> link.isDown() ? List.of() : List.of("10.0.0.11"))
                        .listener(event -> link.events.add(event.event())))) {
            for (var stage : List.of(NEW, named)) {
                link.goDown();
                assertThrows(KhaException.class, () -> kha.plan(stage).orThrow());
                assertTrue(link.isDown());
                assertEquals(
                        kha.planStage(stage).orThrow().changes(),
                        kha.plan(stage).changes());
            }
            link.assertWaited();
            link.back = Instant.MAX;
            assertFalse(kha.planStage(NEW).errors().isEmpty());
            assertThrows(KhaException.class, () -> kha.planStage(named));
        }
    }

    @Test
    void thePlanOfAStageDoesNotWaitForAHostThatMayBeDown() {
        var fleet = Built.fleet(OLD);
        fleet.crash(fleet.host("w1"));
        var events = new ArrayList<Event>();
        try (var kha = Kha.over(fleet, o -> o.listener(event -> events.add(event.event())))) {
            kha.planStage(OLD, Absent.hosts("w1")).orThrow();
            kha.planStage(OLD.with(c -> c.outForRepair("w1"))).orThrow();
        }
        assertFalse(events.toString().contains("waiting up to"), events::toString);
    }
}
