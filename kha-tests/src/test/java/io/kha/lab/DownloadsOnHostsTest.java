package io.kha.lab;

import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six lines, the lab's three, and one command make a cluster of hosts that have no container runtime. */
@Tag("proof")
@Tag("redhat")
class DownloadsOnHostsTest {
    @Test
    void oneCommandMakesAHealthyCluster(@TempDir Path home) throws IOException, InterruptedException {
        var version = Lab.ofThisProcess().get("LAB_VERSION");
        var user = new Newcomer(home, version);
        user.write("cluster.yaml", user.definition(version) + user.site.lines());
        user.types("kha apply");
        user.hasCluster(version);
        user.site.usedSiteAndRegistry();
    }
}
