package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares the plans of a {@link ClusterLife} on simulated and on real hosts. */
final class ComparedLives {
    private ComparedLives() {}

    static void assertSameSteps(Map<String, Plan> simulated, Map<String, Plan> real) throws IOException {
        save("simulated", simulated);
        save("real", real);
        assertAll(
                "the plans are in target/life-simulated.diff and target/life-real.diff",
                real.keySet().stream()
                        .map(stage -> () -> assertEquals(steps(simulated.get(stage)), steps(real.get(stage)), stage)));
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(s -> s.id() + " on " + s.host()).toList();
    }

    private static void save(String kind, Map<String, Plan> plans) throws IOException {
        Files.writeString(
                Path.of("target", "life-" + kind + ".diff"),
                plans.entrySet().stream()
                        .map(plan ->
                                "== " + plan.getKey() + "\n" + plan.getValue().diff())
                        .collect(Collectors.joining("\n")));
    }
}
