package io.kha.internal.recipe.workloads;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Allocated;
import io.kha.fixtures.TakesTurns;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forecast grows as the cluster does. Counted in bytes that are allocated, as each test of a pod against a node or a selector does. */
@Tag("slow")
class ForecastCostTest {
    @ParameterizedTest
    @ValueSource(strings = {"roomy", "full", "half leave"})
    @TakesTurns
    void tenTimesTheClusterCostsAtMostTwelveTimes(String kind) {
        cost(1000, kind); // compiled code allocates less, which must not favour the large one
        long few = cost(100, kind);
        long many = cost(1000, kind);
        var told = "%s: %d MB for 100 workers, %d MB for 1,000: %.1f times"
                .formatted(kind, few / 1_000_000, many / 1_000_000, (double) many / few);
        System.out.println(told);
        assertTrue(many <= 12 * few, told);
    }

    /** Thirty pods a worker, all in one namespace; each three have a Service, a budget and requests of their own. */
    private static long cost(int workers, String kind) {
        var given = new GivenWorkloads();
        var nodes = IntStream.range(0, workers).mapToObj(i -> "w" + i).toList();
        nodes.forEach(node -> given.node(node, kind.equals("full") ? 28 : 48));
        var random = new Random(1);
        for (int i = 0; i < workers * 10; i++) {
            var app = "app" + i;
            var cpu = (900 + random.nextInt(200)) + "m";
            int shape = random.nextInt(10);
            given.service(app);
            given.budget(app, 3, 3, 2);
            for (int replica = 0; replica < 3; replica++) {
                var node = nodes.get((3 * i + replica) % workers);
                given.pod(
                        app,
                        node,
                        cpu,
                        switch (shape) {
                            case 0 -> given.volume(app + "-" + replica, node);
                            case 1 -> "nodeSelector: {host: '" + node + "'}";
                            case 2 -> GivenWorkloads.APART.formatted(app);
                            default -> "";
                        });
            }
        }
        long before = Allocated.bytes();
        var forecast = kind.equals("half leave")
                ? given.forecast(List.of(), nodes.subList(0, workers / 2))
                : given.forecast(nodes, List.of());
        long cost = Allocated.bytes() - before;
        assertTrue(forecast.size() > 20 && forecast.size() <= 64);
        return cost;
    }
}
