package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.fixtures.Sample;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.simulation.faults.Observer;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import io.kha.transport.Connection;
import io.kha.transport.Op;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Stops each operation at a seeded point, lets a second event happen, and follows kha's remedies until the cluster is healthy.
 *
 * <p>{@code -Dkha.crossing=all} runs all pairs; a name such as {@code init/upgrade/master-dies}, or a pattern of names, runs those. Without
 * it, a sample of the same runs is taken. {@code -Dkha.crossing.seed=N} gives other points and hosts. Each run leaves its commands and their
 * output in {@code target/crossing}.
 */
class CrossingTest {

    private static final long SEED = Long.getLong("kha.crossing.seed", 0);
    private static final Path LOGS = Path.of("target", "crossing");
    private static final int SAMPLE = 10;

    /** The operations in which the other layouts differ most. Each meets a fifth of the events there. */
    private static final List<CrossingOperation> ELSEWHERE =
            List.of(CrossingOperation.UPGRADE, CrossingOperation.ETCD_FLAGS, CrossingOperation.REPLACE_MASTER);

    private record Pair(Layout layout, CrossingOperation operation, CrossingEvent event) {

        SplittableRandom random(String purpose) {
            return new SplittableRandom((SEED << 32) + (this + purpose).hashCode());
        }

        /** States differ more between commands than between files, and a master is missed most while others still await their turn. */
        int weight(String host, Op op) {
            var critical = event.name().startsWith("MASTER") && host.matches("m[124]");
            return (op instanceof Op.Exec ? 5 : 1) * (critical ? 20 : 1);
        }

        @Override
        public String toString() {
            return word(layout) + "/" + word(operation) + "/" + word(event);
        }
    }

    /** The hosts as kha leaves them if it is killed at a point. Each pair draws a lot for every point, and the lowest wins. */
    private record Stop(double lot, String point, CrossingSite site) {}

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static List<Pair> all() {
        var all = new ArrayList<Pair>();
        for (var layout : Layout.values()) {
            for (var operation : CrossingOperation.values()) {
                int first = layout.ordinal() + ELSEWHERE.indexOf(operation);
                Stream.of(CrossingEvent.values())
                        .filter(event -> layout == operation.home()
                                || (ELSEWHERE.contains(operation) && (first + event.ordinal()) % 5 == 0))
                        .forEach(event -> all.add(new Pair(layout, operation, event)));
            }
        }
        return all;
    }

    private static List<Pair> chosen() {
        var all = all();
        var names = System.getProperty("kha.crossing", "");
        if (names.isEmpty()) { // neighbours, because they share the run of their operation
            Collections.rotate(all, -SAMPLE * Sample.offset(all.size()));
            return all.subList(0, SAMPLE);
        }
        return all.stream()
                .filter(pair -> names.equals("all") || pair.toString().matches(names))
                .toList();
    }

    @Test
    @Tag("slow")
    void theRemediesLeadOut_andThePlansTellTheTruth() throws Exception {
        var pairs = chosen();
        assertFalse(pairs.isEmpty(), "kha.crossing matches no LAYOUT/OPERATION/EVENT, such as " + all().get(0));
        Files.createDirectories(LOGS);
        var work = Lists.grouped(pairs, pair -> List.of(pair.layout(), pair.operation())).values().stream()
                .map(same -> (Callable<List<String>>) () -> cross(same))
                .toList();
        var failures = new ArrayList<String>();
        var threads =
                Executors.newFixedThreadPool(Math.min(4, Runtime.getRuntime().availableProcessors()));
        try {
            for (var result : threads.invokeAll(work)) {
                try {
                    failures.addAll(result.get());
                } catch (ExecutionException e) {
                    failures.add("an operation fails without a second event: " + e.getCause());
                }
            }
        } finally {
            threads.shutdownNow();
        }
        assertTrue(
                failures.isEmpty(),
                () -> failures.size() + " of " + pairs.size() + " pairs fail; see " + LOGS + "\n"
                        + String.join("\n", failures));
    }

    /** The failures among pairs of one operation. */
    private static List<String> cross(List<Pair> pairs) throws IOException {
        var failures = new ArrayList<String>();
        var stops = stops(pairs);
        for (var pair : pairs) {
            var stop = stops.remove(pair);
            var site = stop.site().copy();
            var log = new StringBuilder("stopped after " + stop.point() + "\n");
            var verdict = "holds";
            try {
                var command = pair.event().strike(site, pair.operation().command(), pair.random("event"));
                new CrossingOperator(site, command, Integer.MAX_VALUE, log).recover();
            } catch (AssertionError | RuntimeException e) {
                verdict = e.toString();
                Stream.of(e.getStackTrace()).limit(8).forEach(frame -> log.append("\n  at ")
                        .append(frame));
                failures.add("-Dkha.crossing=" + pair + ": " + verdict);
            }
            Files.writeString(LOGS.resolve(pair.toString().replace('/', '.') + ".txt"), verdict + "\n" + log);
        }
        return failures;
    }

    /** Runs the operation once, and copies the hosts on the way. A point's lot does not depend on other steps, so few edits move it. */
    private static Map<Pair, Stop> stops(List<Pair> pairs) throws IOException {
        var operation = pairs.get(0).operation();
        var site = CrossingSite.running(pairs.get(0).layout());
        operation.prepare(site);
        var stops = new HashMap<Pair, Stop>();
        var counts = new HashMap<String, Integer>();
        try (var kha = Built.kha(site.fleet)) {
            var plan = operation.command().plan().apply(kha, site);
            if (site.layout == operation.home()) {
                var missing = entries(word(operation)::equals);
                plan.steps().forEach(step -> missing.remove(step.id()));
                assertEquals(Set.of(), missing, "the plan of " + word(operation) + " lacks steps that it stands for");
            }
            CrossingWitness.apply(kha, plan, site, (host, op) -> {
                        var kind = CrossingWitness.words(op).get(0) + " on " + host;
                        var point = kind + " #" + counts.merge(kind, 1, Integer::sum);
                        var killed = new HashMap<String, CrossingSite>();
                        for (var pair : pairs) {
                            var lot = pair.random(point).nextDouble() / pair.weight(host, op);
                            if (!stops.containsKey(pair)
                                    || lot < stops.get(pair).lot()) {
                                stops.put(
                                        pair, new Stop(lot, point, killed.computeIfAbsent(point, any -> killed(site))));
                            }
                        }
                    })
                    .orThrow();
        }
        assertFalse(stops.isEmpty(), operation + " has nothing to do");
        return stops;
    }

    private static CrossingSite killed(CrossingSite site) {
        var copy = site.copy();
        var parts = FleetParts.of(copy.fleet);
        parts.observe(Observer.NONE);
        parts.traffic.end();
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
                Stream.of(CrossingOperation.values()).map(CrossingTest::word).toList();
        var entries = entries(key -> operations.contains(key) || key.startsWith("not stopped"));
        assertEquals(
                List.of(), entries.stream().filter(id -> !steps.contains(id)).toList(), "stale in crossing-steps.yaml");
        steps.removeAll(entries);
        assertEquals(Set.of(), steps, "give these steps a CrossingOperation, and list them in crossing-steps.yaml");
    }

    private static Set<String> entries(Predicate<String> keys) throws IOException {
        var ids = new TreeSet<String>();
        YamlTrees.ifReadable(Files.readString(Path.of("src/test/resources/crossing-steps.yaml")))
                .get(0)
                .properties()
                .stream()
                .filter(entry -> keys.test(entry.getKey()))
                .forEach(entry -> entry.getValue().forEach(id -> ids.add(id.asText())));
        return ids;
    }
}
