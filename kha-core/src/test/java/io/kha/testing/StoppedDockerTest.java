package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.ContainerRuntime;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Docker that is installed but off cannot be asked for its containers. */
class StoppedDockerTest {
    @Test
    void aBuildThatEndedBeforeDockerStartedGoesOn(@TempDir Path folder) {
        var site = new Site(folder);
        var cluster =
                Site.cluster(1, "h1 h2 h3", "").with(c -> c.kubernetes("1.20.2").runtime(ContainerRuntime.docker()));
        site.fleet.killAt(point ->
                point.host().equals("h1") && new Op.Unit("docker.service", Op.Unit.Action.START).equals(point.op()));
        assertThrows(Killed.class, () -> site.apply(cluster));
        site.fleet.clearFailures();
        site.fleet.host("h1").stop("docker.service"); // as where installing does not start it
        site.fleet.advance(Duration.ofMinutes(5));

        site.apply(cluster);
        assertEquals("[]", site.findings(cluster));
    }
}
