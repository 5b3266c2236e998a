package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A bundle and its definition that each release has written from the servers of its {@code BundleTest}, which are gone. Only the bundle's path was
 * made relative. They are never written again.
 */
class EarlierBundleTest {
    @ParameterizedTest
    @ValueSource(strings = {"6edc1b59", "80b5873d", "bd489b69", "a34943b50"})
    void aClusterIsBuiltFromItsProgramsImagesChartAndManifest(String release, @TempDir Path cache) {
        var cluster = Definition.read(
                Path.of("src/test/resources/released", release, "bundled.yaml"), _ -> Secret.of("swordfish"));
        var fleet = SimulatedFleet.of(cluster);
        fleet.realDownloads();
        fleet.registry(_ -> false);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run).downloadCache(cache))) {
            Converged.to(kha, cluster);
        }
        assertTrue(fleet.host("w").text("/usr/bin/kubelet").endsWith("1.34.90/amd64\n"));
        assertTrue(fleet.ask("GET", "/api/v1/namespaces/default/configmaps/from-the-bundle", "", "")
                .found());
        assertTrue(fleet.ask("GET", "/api/v1/namespaces/default/configmaps/probe", "", "")
                .found());
    }
}
