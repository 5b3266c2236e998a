package io.kha.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Chart;
import io.kha.internal.util.YamlTrees;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseWorkloadsTest {
    @ParameterizedTest
    @CsvSource({"true, 1, true", "true, 0, false", "false, 1, false"})
    void aPausedDeploymentOnlyNeedsItsPods(boolean paused, int available, boolean serves) {
        var wait = ReleaseWorkloads.await(
                Chart.of("shop", Path.of("shop")).namespace("web"), "Deployment", "/apis/apps/v1/deployments");
        var live = YamlTrees.ifReadable(
                "{spec: {paused: " + paused + "}, status: {availableReplicas: " + available
                        + "}, metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: web}}}");
        assertEquals(
                serves,
                ReleaseWorkloads.lacking(wait, live.stream(), (_, _) -> false).isEmpty());
    }
}
