package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

/** Each plan that a release has saved opens, can be shown, and is written in its own format again. */
class SavedPlansTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    static List<Path> plans() throws IOException {
        try (var files = Files.walk(Path.of("src/test/resources/released"))) {
            return files.filter(SavedPlansTest::isPlan).sorted().toList();
        }
    }

    private static boolean isPlan(Path file) {
        return file.toString().endsWith(".json") && JSON.readTree(file.toFile()).has("steps");
    }

    @ParameterizedTest
    @MethodSource("plans")
    void itOpensWhole(Path file) throws IOException {
        var saved = JSON.readTree(file.toFile());
        var cluster = Cluster.of(
                saved.get("cluster").asString(),
                c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16")));
        var plan = Plan.read(cluster, file);
        assertFalse(plan.summary().isBlank());
        var diff = plan.diff();
        plan.steps().forEach(step -> assertTrue(diff.contains(step.id()), step::id));
        assertEquals(saved, JSON.readTree(plan.toJson()));
    }

    @ParameterizedTest
    @EnumSource(from = "R_80B5873D")
    void itIsWrittenAgainAsTheSameText(Release release) throws IOException {
        for (var job : List.of("upgrade", "restore", "reset", "rotate", "repair")) {
            assertEquals(
                    Files.readString(release.file(job + ".json")),
                    release.savedPlan(job).toJson(),
                    job);
        }
    }
}
