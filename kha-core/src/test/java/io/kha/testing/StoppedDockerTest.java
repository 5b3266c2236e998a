package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ContainerRuntime;
import io.kha.Etcd;
import io.kha.internal.simulation.host.HostParts;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.util.List;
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

    @Test
    void aMembersContainerIsNotTakenForAbsent(@TempDir Path folder) {
        var site = new Site(folder);
        var cluster = Site.cluster(1, "h1", "").with(c -> c.kubernetes("1.20.2").runtime(ContainerRuntime.docker()));
        site.apply(cluster);
        site.fleet.host("h1").stop("docker.service");
        var asUnit = cluster.with(c -> c.etcd(Etcd.external().unit()));

        for (var plan : List.of(site.plan(cluster), site.plan(asUnit), site.with(kha -> kha.planReset(cluster)))) {
            var errors = plan.errors().toString();
            assertTrue(errors.contains("run `systemctl start docker`"), errors);
        }
        site.fleet.host("h1").start("docker.service");
        site.apply(asUnit);
        assertFalse(
                HostParts.of(site.fleet.host("h1")).containers.state("kha-etcd").exists());
        assertEquals("[]", site.findings(asUnit));
    }

    @Test
    void aMemberWhoseDockerIsBrokenLeavesWhileItIsOff(@TempDir Path folder) {
        var site = new Site(folder);
        var base = Site.cluster(1, "h1", "").with(c -> c.kubernetes("1.20.2").runtime(ContainerRuntime.docker()));
        site.apply(base.with(c -> c.etcd(Etcd.external().members(Site.hosts(Site.words("h2 h3 h4"))))));
        var replaced = base.with(c -> c.etcd(Etcd.external().members(Site.hosts(Site.words("h2 h3 h5"))))
                .leaving(Site.hosts(List.of("h4"))));
        site.fleet.host("h4").stop("docker.service");

        var errors = site.plan(replaced).errors().toString();
        assertTrue(errors.contains("h4: Docker does not run") && errors.contains("switch the host off"), errors);
        site.fleet.crash(site.fleet.host("h4"));
        site.apply(replaced);
        assertEquals("[]", site.findings(replaced));
    }
}
