package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.simulation.faults.Observer;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import io.kha.transport.Connection;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Stops each operation at a seeded point, lets a second event happen, and follows kha's remedies until the cluster is healthy.
 *
 * <p>kha-tests/tested-failures.md has the options that choose pairs and seeds.
 */
class CrossingTest {

    private static final Path LOGS = Path.of("target", "crossing", String.valueOf(CrossingPair.SEED));

    /** The hosts as kha leaves them if it is killed at a point. Each pair draws a lot for every point, and the lowest wins. */
    private record Stop(double lot, String point, CrossingSite site) {}

    @Test
    @Tag("slow")
    @TakesTurns
    void theRemediesLeadOut_andThePlansTellTheTruth() throws Exception {
        var pairs = CrossingPair.chosen();
        assertFalse(pairs.isEmpty(), "kha.crossing.percent leaves no pair");
        Files.createDirectories(LOGS.resolve("failed"));
        Files.createDirectories(LOGS.resolve("passed"));
        var alike = Lists.grouped(pairs, pair -> List.of(pair.layout(), pair.operation(), pair.isYearly()));
        var work = alike.values().stream()
                .map(same -> (Callable<List<CrossingPair>>) () -> cross(same))
                .toList();
        var failed = new ArrayList<CrossingPair>();
        var threads =
                Executors.newFixedThreadPool(Math.min(4, Runtime.getRuntime().availableProcessors()));
        try {
            for (var result : threads.invokeAll(work)) {
                failed.addAll(result.get());
            }
        } finally {
            threads.shutdownNow();
        }
        var message = new StringBuilder("%d of %d pairs fail; see %s\n-Dkha.crossing.seed=%d -Dkha.crossing=%s"
                .formatted(
                        failed.size(),
                        pairs.size(),
                        LOGS.resolve("failed"),
                        CrossingPair.SEED,
                        failed.stream().map(CrossingPair::toString).collect(Collectors.joining(","))));
        for (var pair : failed) {
            message.append('\n')
                    .append(Files.readAllLines(transcript("failed", pair)).getFirst());
        }
        assertTrue(failed.isEmpty(), message::toString);
    }

    /** Runs pairs of one operation, and returns those that fail. */
    private static List<CrossingPair> cross(List<CrossingPair> pairs) throws IOException {
        Map<CrossingPair, Stop> stops;
        try {
            stops = stops(pairs);
        } catch (AssertionError | RuntimeException e) {
            for (var pair : pairs) {
                writeFailure(pair, e, "the operation fails without a second event");
            }
            return pairs;
        }
        var failed = new ArrayList<CrossingPair>();
        for (var pair : pairs) {
            var stop = stops.remove(pair);
            var site = stop.site().copy();
            var log = new StringBuilder("stopped after " + stop.point() + "\n");
            try {
                var command = pair.event().strike(site, pair.operation().command(), pair.random("event"), log);
                CrossingTruth.requireTrueReport(site, log);
                new CrossingOperator(site, command, Integer.MAX_VALUE, log).recover();
                Files.deleteIfExists(transcript("failed", pair));
                Files.writeString(transcript("passed", pair), log);
            } catch (AssertionError | RuntimeException e) {
                log.append("\nThe hosts received:\n");
                site.fleet.log().forEach(each -> log.append(each).append('\n'));
                writeFailure(pair, e, log.toString());
                failed.add(pair);
            }
        }
        return failed;
    }

    private static Path transcript(String result, CrossingPair pair) {
        return LOGS.resolve(result).resolve(pair.toString().replace('/', '.') + ".txt");
    }

    private static void writeFailure(CrossingPair pair, Throwable failure, String log) throws IOException {
        Files.deleteIfExists(transcript("passed", pair));
        try (var out = new PrintWriter(Files.newBufferedWriter(transcript("failed", pair)))) {
            out.println(pair + ": " + String.valueOf(failure.getMessage()).replaceAll("\\s+", " "));
            out.println(log);
            failure.printStackTrace(out);
        }
    }

    /** Runs the operation once, and copies the hosts on the way. A point's lot does not depend on other steps, so few edits move it. */
    private static Map<CrossingPair, Stop> stops(List<CrossingPair> pairs) throws IOException {
        var operation = pairs.getFirst().operation();
        var layout = pairs.getFirst().layout();
        var site = operation.site(layout, pairs.getFirst().isYearly());
        operation.prepare(site);
        site.destroying = operation.command().destroys();
        var stops = new HashMap<CrossingPair, Stop>();
        var counts = new HashMap<String, Integer>();
        try (var kha = Built.kha(site.fleet)) {
            var plan = operation.command().plan().apply(kha, site);
            if (site.layout == operation.home()) {
                var missing = entries(CrossingPair.word(operation)::equals);
                plan.steps().forEach(step -> missing.remove(step.id()));
                assertEquals(
                        Set.of(),
                        missing,
                        "the plan of " + CrossingPair.word(operation) + " lacks steps that it stands for");
            }
            var outcome = CrossingWitness.apply(kha, plan, site, (host, op) -> {
                var kind = CrossingWitness.words(op).getFirst() + " on " + host;
                var point = kind + " #" + counts.merge(kind, 1, Integer::sum);
                var killed = new HashMap<String, CrossingSite>();
                for (var pair : pairs) {
                    var lot = pair.random(point).nextDouble() / pair.weight(host, op);
                    if (!stops.containsKey(pair) || lot < stops.get(pair).lot()) {
                        stops.put(pair, new Stop(lot, point, killed.computeIfAbsent(point, _ -> killed(site))));
                    }
                }
            });
            assertTrue(
                    operation == CrossingOperation.RENEW_DAMAGED
                            ? outcome instanceof Outcome.Postponed
                            : outcome instanceof Outcome.Applied,
                    outcome::toString);
        }
        assertFalse(stops.isEmpty(), operation + " has nothing to do");
        return stops;
    }

    static CrossingSite killed(CrossingSite site) {
        var copy = site.copy();
        var parts = FleetParts.of(copy.fleet);
        parts.observe(Observer.NONE);
        parts.traffic.end();
        parts.traffic.done("kha", "is killed", 137);
        List.copyOf(parts.open.keySet()).forEach(Connection::close);
        return copy;
    }

    @Test
    void everyJobIsAnOperation() {
        var commands = Stream.of(CrossingOperation.values())
                .map(CrossingOperation::command)
                .toList();
        assertEquals(
                Stream.of(Kha.class.getMethods())
                        .filter(method -> method.getReturnType() == Plan.class)
                        .map(Method::getName)
                        .filter(name -> !name.equals("planStage")) // the job of plan
                        .collect(Collectors.toSet()),
                commands.stream().map(CrossingCommand::job).collect(Collectors.toSet()));
        assertEquals(
                Rotation.values().length,
                commands.stream().filter(CrossingCommand::isStage).count());
    }

    @Test
    void everyMaintenanceStepHasAnEntry() throws IOException {
        var steps = Recipe.standard(new KubernetesApi()).placements().stream()
                .map(Placement::step)
                .filter(step -> step instanceof MaintenanceStep || step instanceof Disruptive)
                .map(Step::id)
                .collect(Collectors.toCollection(TreeSet::new));
        var operations =
                Stream.of(CrossingOperation.values()).map(CrossingPair::word).toList();
        var entries = entries(key -> operations.contains(key) || key.startsWith("not stopped"));
        assertEquals(
                List.of(), entries.stream().filter(id -> !steps.contains(id)).toList(), "stale in crossing-steps.yaml");
        steps.removeAll(entries);
        assertEquals(Set.of(), steps, "give these steps a CrossingOperation, and list them in crossing-steps.yaml");
    }

    private static Set<String> entries(Predicate<String> keys) throws IOException {
        var ids = new TreeSet<String>();
        YamlTrees.ifReadable(Files.readString(Path.of("src/test/resources/crossing-steps.yaml")))
                .getFirst()
                .properties()
                .stream()
                .filter(entry -> keys.test(entry.getKey()))
                .forEach(entry -> entry.getValue().forEach(id -> ids.add(id.asString())));
        return ids;
    }
}
