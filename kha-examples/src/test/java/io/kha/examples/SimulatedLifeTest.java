package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link ClusterLife} on the simulated fleet. {@link LifeTest} compares it with one on real hosts. */
@Tag("slow")
class SimulatedLifeTest {

    @Test
    void anApplicationAndItsSecretOutlastEveryStage(@TempDir Path folder) throws IOException {
        var plans = SimulatedLab.life(SimulatedLab.HOSTS, Version.parse("1.33.4"), Version.parse("1.34.3"), folder);
        assertEquals(
                List.of("a worker left", "restored", "reset"),
                plans.keySet().stream()
                        .filter(stage -> plans.get(stage).isDestructive())
                        .toList());
    }
}
