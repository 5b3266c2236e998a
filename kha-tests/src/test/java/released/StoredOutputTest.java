package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Health;
import io.kha.JsonDocument;
import io.kha.Metrics;
import io.kha.internal.simulation.base.Json;
import io.kha.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The JSON and the metrics that a release printed are still read, and today's output has all their keys and names. */
class StoredOutputTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(from = "R_BD489B69")
    void aStatusAndADiagnosticAreRead(Release release) throws IOException {
        var status = ClusterStatus.read(Files.readString(release.file("status.json")));
        assertTrue(status.toString().contains("2 of 2 nodes Ready"), status::toString);
        assertEquals(Health.State.HEALTHY, status.health().state());

        var outcome = Json.read(Files.readString(release.file("outcome.json")));
        var diagnostic = Diagnostic.read(outcome.at("/diagnostics/0").toString());
        assertEquals(ErrorCode.OPERATION_FAILED, diagnostic.code());
        assertEquals("w1", diagnostic.where());
    }

    /** Repeats what the release did: a file is missing on the worker, and its repair fails. */
    @ParameterizedTest
    @EnumSource(from = "R_BD489B69")
    void aStatusAReportAndAnOutcomeKeepTheirKeys(Release release) throws IOException {
        var fleet = release.hosts(directory);
        fleet.host("w1").delete("/etc/sysctl.d/90-kha.conf");
        try (var kha = Release.over(fleet)) {
            assertKeysOf(release.file("status.json"), kha.status(release.prod()));
            assertKeysOf(release.file("report.json"), kha.verify(release.prod()));
            var repair = kha.plan(release.prod());
            fleet.failAt(at -> at.host().equals("w1") && at.op() != null, Fault.exit(1, "no room"));
            assertKeysOf(release.file("outcome.json"), kha.apply(repair));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"R_80B5873D", "R_A34943B50"})
    void metricsKeepTheirNamesAndTypes(Release release) throws IOException {
        var lost = new ArrayList<>(Files.readAllLines(release.file("kha.prom")));
        lost.removeIf(line -> !line.startsWith("# TYPE"));
        assertFalse(lost.isEmpty());

        var healthy = Release.R_A34943B50;
        var today = directory.resolve("kha.prom");
        try (var kha = Release.over(healthy.hosts(directory))) {
            Metrics.of(kha.status(healthy.prod()))
                    .with(kha.verify(healthy.prod()))
                    .write(today);
        }
        lost.removeAll(Files.readAllLines(today));
        assertEquals(List.of(), lost);
    }

    private static void assertKeysOf(Path stored, JsonDocument today) throws IOException {
        assertKeysOf(Json.read(Files.readString(stored)), Json.read(today.toJson()), stored.toString());
    }

    /** Compares the keys and the types of their values. Of a list, it compares the first items. */
    private static void assertKeysOf(JsonNode stored, JsonNode today, String place) {
        assertEquals(stored.getNodeType(), today.getNodeType(), place);
        stored.properties()
                .forEach(it -> assertKeysOf(it.getValue(), today.path(it.getKey()), place + "/" + it.getKey()));
        if (stored.has(0)) {
            assertKeysOf(stored.get(0), today.path(0), place + "/0");
        }
    }
}
