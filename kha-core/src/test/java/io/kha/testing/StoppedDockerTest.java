package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.ContainerRuntime;
import io.kha.transport.Op;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Docker that is installed but off cannot be asked for its containers. */
class StoppedDockerTest {
    @Test
    void aBuildThatEndedBeforeDockerStartedGoesOn(@TempDir Path folder) {
        var site = new Site(folder);
        var cluster =
                Site.cluster(1, "h1 h2 h3", "").with(c -> c.kubernetes("1.20.2").runtime(ContainerRuntime.docker()));
        site.applyUntil(
                cluster,
                point -> point.host().equals("h1")
                        && new Op.Unit("docker.service", Op.Unit.Action.START).equals(point.op()));
        site.fleet.host("h1").stop("docker.service"); // as where installing does not start it

        site.apply(cluster);
        assertEquals("[]", site.findings(cluster));
    }
}
