package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A {@link ClusterLife} in the layout of {@code kha init}, on a lab with at least two workers, with an upgrade to the version in {@code
 * KHA_LAB_UPGRADES}. The bridge replaces flannel, which the lab cannot fetch.
 */
@Tag("proof")
@Tag("kept")
class LifeTest extends OnTheLab {

    @Test
    void realHostsLiveItByTheSameStepsAsSimulatedOnes(@TempDir Path folder) throws IOException {
        var site = new LabSite(lab.get("LAB_VERSION"), lab.get("KHA_LAB_UPGRADES"));
        var first = ClusterLife.ofInit(site.lines())
                .with(c -> c.kubernetes(lab.get("LAB_VERSION"))
                        .masters(cluster.masters())
                        .workers(cluster.workers())
                        .network(cluster.network())
                        .images(i -> i.mirror("kha.lab", site.get("LAB_REGISTRY"))));
        var next = first.with(c -> c.kubernetes(lab.get("KHA_LAB_UPGRADES")));
        var simulated = SimulatedLab.life(first, next, folder);
        var real = ClusterLife.live(new RealHosts(this), first, next, file("backup"));
        assertAll(() -> ComparedLives.assertSameSteps(simulated, real), site::hostsHaveItsRuntime, site::usedRegistry);
    }
}
