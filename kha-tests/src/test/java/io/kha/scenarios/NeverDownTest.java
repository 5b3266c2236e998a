package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Health.State;
import io.kha.Host;
import io.kha.Kha;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.Restarts;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster is never called down while its API answers, whatever is being built or restarted. */
class NeverDownTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 4)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster STACKED = Cluster.of(
            "prod",
            c -> InitLayout.set(
                    c.kubernetes("1.35.6").masters(HOSTS.subList(0, 3)).workers(HOSTS.get(3))));

    private int operations;
    private int whileServing;

    private static Cluster cluster(String layout) {
        var vip = STACKED.with(c -> c.etcd(Etcd.external()).endpoint(Endpoint.vip("10.0.0.80")));
        return switch (layout) {
            case "stacked" -> STACKED;
            case "vip" -> vip;
            default -> vip.with(c -> c.binaries(Binaries.units()).programs(Built.PROGRAMS));
        };
    }

    /** Whether the API answers is asked of the simulation, and not of kha. */
    private void verify(SimulatedFleet fleet, Cluster cluster, Object moment) {
        if (fleet.ask("GET", "/api/v1/nodes", "", "").found()) {
            try (var watcher = Built.kha(fleet)) {
                var report = watcher.verify(cluster);
                assertNotEquals(State.DOWN, report.health().orElseThrow().state(), () -> moment + ": " + report);
                assertTrue(!report.toString().contains("API is down"), () -> moment + ": " + report);
                whileServing++;
            }
        }
    }

    /** Verifies between some operations of an apply; between all with {@code -Dkha.stride=1}. */
    private void watched(SimulatedFleet fleet, Cluster cluster) {
        int stride = Sample.stride(12);
        var watched = new Effects(fleet, at -> {
            if (at.done() && operations++ % stride == Sample.offset(stride)) {
                verify(fleet, cluster, at);
            }
        });
        whileServing = 0;
        try (var kha = Kha.over(watched, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            kha.verify(cluster).orThrow();
        }
        assertTrue(whileServing > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "vip", "binaries"})
    @TakesTurns
    void throughABuild(String layout) {
        watched(SimulatedFleet.of(cluster(layout)), cluster(layout));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "vip"})
    @TakesTurns
    void throughAnUpgrade(String layout) {
        watched(Built.fleet(cluster(layout)), cluster(layout).with(c -> c.kubernetes("1.36.2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stacked", "vip"})
    @TakesTurns
    void aroundReboots(String layout) {
        var cluster = cluster(layout);
        var fleet = Built.fleet(cluster);
        for (var host : fleet.hosts()) {
            for (var change : List.<Runnable>of(() -> fleet.crash(host), () -> fleet.boot(host))) {
                change.run();
                verify(fleet, cluster, host);
                fleet.advance(Duration.ofSeconds(10));
                verify(fleet, cluster, host);
            }
        }
        assertEquals(4 * HOSTS.size(), whileServing);
    }

    @Test
    void eachMasterIsReadDuringItsOwnRestart() {
        var fleet = Built.fleet(STACKED);
        var earlier = new HashMap<List<Object>, Object>();
        for (var master : STACKED.masters()) {
            try (var kha = AlteredAnswers.kha(fleet, (host, read, answer) -> {
                if (host.equals(master.name())) {
                    earlier.put(List.of(host, read), answer);
                }
                return answer;
            })) {
                Restarts.whileDown(
                        FleetParts.of(fleet), Map.of(master.name(), Restarts.BOTH), () -> kha.verify(STACKED));
            }
        }
        try (var kha =
                AlteredAnswers.kha(fleet, (host, read, answer) -> earlier.getOrDefault(List.of(host, read), answer))) {
            var report = kha.verify(STACKED);
            assertEquals(State.DEGRADED, report.health().orElseThrow().state(), report::toString);
            assertTrue(
                    !report.toString().contains("API is down")
                            && !report.toString().contains("estore"),
                    report::toString);
        }
    }

    @Test
    void apiserversThatAreNotReadyStillAnswer() {
        try (var kha = AlteredAnswers.kha(
                Built.fleet(STACKED),
                (_, read, answer) -> read instanceof Read.Api it && it.path().endsWith("/readyz")
                        ? new ApiAnswer(500, "[-]informer-sync failed")
                        : answer)) {
            assertEquals(State.DEGRADED, kha.status(STACKED).health().state());
        }
    }
}
