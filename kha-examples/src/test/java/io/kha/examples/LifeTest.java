package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Plan;
import io.kha.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link ClusterLife} on a lab with at least two workers, with an upgrade to the version in {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
class LifeTest extends OnTheLab {

    @Test
    void realHostsLiveItByTheSameStepsAsSimulatedOnes(@TempDir Path folder) throws IOException {
        var next = Version.parse(lab.get("KHA_LAB_UPGRADES"));
        var simulated = saved("simulated", SimulatedLab.life(lab.env(), lab.version(), next, folder));
        var real = saved("real", ClusterLife.live(new RealHosts(this), lab, labAt(next), file("backup")));
        assertAll(
                "the plans are in target/life-simulated.diff and target/life-real.diff",
                real.keySet().stream()
                        .map(stage -> () -> assertEquals(steps(simulated.get(stage)), steps(real.get(stage)), stage)));
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(s -> s.id() + " on " + s.host()).toList();
    }

    private static Map<String, Plan> saved(String kind, Map<String, Plan> plans) throws IOException {
        Files.writeString(
                Path.of("target", "life-" + kind + ".diff"),
                plans.entrySet().stream()
                        .map(plan ->
                                "== " + plan.getKey() + "\n" + plan.getValue().diff())
                        .collect(Collectors.joining("\n")));
        return plans;
    }
}
