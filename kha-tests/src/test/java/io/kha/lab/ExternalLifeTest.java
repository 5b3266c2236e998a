package io.kha.lab;

import io.kha.Version;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As {@link LifeTest}, with an external etcd, a VIP, and the containerd that the hosts have. */
@Tag("proof")
@Tag("kept")
class ExternalLifeTest extends OnTheLab {

    @Test
    void realHostsLiveItByTheSameStepsAsSimulatedOnes(@TempDir Path folder) throws IOException {
        var next = Version.parse(lab.get("KHA_LAB_UPGRADES"));
        var simulated = SimulatedLab.externalLife(lab.env(), lab.version(), next, folder);
        var real = ClusterLife.live(
                new RealHosts(this), ClusterLife.external(lab), ClusterLife.external(labAt(next)), file("backup"));
        ComparedLives.assertSameSteps(simulated, real);
    }
}
