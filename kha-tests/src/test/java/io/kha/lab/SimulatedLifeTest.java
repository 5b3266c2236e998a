package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Plan;
import io.kha.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@link ClusterLife} on the simulated fleet. {@link LifeTest} compares it with one on real hosts. */
@Tag("slow")
class SimulatedLifeTest {

    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    void anApplicationAndItsSecretOutlastEveryStage(String layout, @TempDir Path folder) throws IOException {
        var plans = layout.equals("init")
                ? lifeOfInit(folder)
                : SimulatedLab.externalLife(
                        SimulatedLab.HOSTS, Version.parse("1.33.4"), Version.parse("1.34.3"), folder);
        assertEquals(
                List.of("a worker left", "restored", "reset"),
                plans.keySet().stream()
                        .filter(stage -> plans.get(stage).isDestructive())
                        .toList());
    }

    /** The upgrade ends at the file as it is written. */
    private static Map<String, Plan> lifeOfInit(Path folder) throws IOException {
        var written = ClusterLife.ofInit("");
        var before = "1." + (written.kubernetes().minor() - 1) + ".2";
        return SimulatedLab.life(written.with(c -> c.kubernetes(before)), written, folder);
    }
}
