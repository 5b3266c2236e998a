package io.kha.testing;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Etcd;
import io.kha.HostStatus;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Rotation;
import io.kha.fixtures.Plans;
import io.kha.internal.simulation.base.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Clusters of one name, told apart. */
class IdentityTest {
    private final Cluster first = Site.cluster(1, "h1", "h2 h3");
    private Site site;

    @BeforeEach
    void hosts(@TempDir Path folder) {
        site = new Site(folder);
    }

    private String identity(Cluster cluster) {
        return site.plan(cluster).identity().orElseThrow();
    }

    private static void assertHas(String wanted, Object found) {
        assertTrue(found.toString().contains(wanted), found::toString);
    }

    private void isRefused(String wanted, Consumer<Kha> call) {
        assertHas(
                wanted,
                assertThrows(
                                KhaException.class,
                                () -> site.with(kha -> {
                                    call.accept(kha);
                                    return kha;
                                }))
                        .getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostThatServesAnotherClusterNowIsLeftAlone(boolean released) {
        var shrunk = first.with(c -> c.workers(first.host("h2")).leaving(List.of(first.host("h3"))));
        var other = Site.cluster(2, "h4", "").with(c -> c.etcd(Etcd.external().members(first.host("h3"))));
        site.apply(first);
        site.apply(shrunk);
        site.apply(other);
        if (released) {
            site.asReleased();
        }
        var before = site.fleet.host("h3").snapshot();

        assertHas(
                "h3: not reset, because the host belongs to another cluster",
                site.apply(shrunk).problems());
        assertHas("h3: the host belongs to another cluster", site.plan(first).errors());
        assertHas("h3: the host belongs to another cluster", site.findings(first));
        assertHas(
                "h3: not reset",
                site.apply(kha -> kha.planHostReset(first, "h3")).problems());
        isRefused("h3: the host belongs to another cluster", kha -> kha.takeOver(first));
        isRefused(
                "h3: the host belongs to another cluster",
                kha -> kha.apply(kha.planRotation(first, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)));
        isRefused(
                "belongs to another cluster",
                kha -> kha.backup(first.with(c -> c.workers(first.host("h2")).etcd(other.etcd())), site.newFile()));
        for (var stale : List.of(first, shrunk, first)) { // the second and third time without a master
            assertHas("h3: not reset", site.apply(kha -> kha.planReset(stale)).problems());
        }
        assertEquals(before, site.fleet.host("h3").snapshot());
        assertTrue(site.served("h4").isPresent());
    }

    @Test
    void oneReusedMasterDoesNotMakeAnotherClusterOurs() {
        site.apply(Site.cluster(2, "h3", "h4 h5"));
        var stale = Site.cluster(1, "h1 h2 h3", "");
        var reused = "It may be another cluster named prod";
        assertHas(reused, site.plan(stale).errors());
        isRefused(reused, kha -> kha.backup(stale, site.newFile()));
        isRefused(reused, kha -> kha.access(stale));
        isRefused(reused, kha -> kha.apply(kha.planReset(Site.cluster(1, "h1 h2 h3", "h4"))));
    }

    @Test
    void noEtcdIsFoundedBesideAMemberThatIsJoiningAnother() {
        site.apply(Site.cluster(2, "h5", "h6"));
        var grown = Site.cluster(2, "h5 h1 h4", "h6");
        site.applyUntil(
                grown, point -> point.op() != null && point.op().toString().contains("promote"));

        // It has h4 too, so the hosts that h1 knows do not give it away.
        assertHas(
                "h1: an earlier apply began to add the host to an etcd cluster",
                site.plan(Site.cluster(1, "h1 h2 h3", "h4")).errors());
        site.apply(grown);
        assertEquals("[]", site.findings(grown));
    }

    @Test
    void aHostThatWasJoiningIsFreeOnceItHasLeft() {
        var old = Site.cluster(2, "h5", "h6");
        site.apply(old);
        site.applyUntil(
                Site.cluster(2, "h5 h1 h4", "h6"),
                point -> point.op() != null && point.op().toString().contains("promote"));
        var next = Site.cluster(1, "h1 h2 h3", "h4");
        assertHas("first let it leave the old one", site.plan(next).errors());

        site.apply(old.with(c -> c.leaving(Site.hosts(List.of("h1", "h4")))));
        site.apply(next);
        assertEquals("[]", site.findings(old));
        assertEquals("[]", site.findings(next));
    }

    @Test
    void aWorkerThatMissedTheResetLeavesAndJoinsAnew() {
        site.apply(first);
        site.fleet.crash(site.fleet.host("h3"));
        site.apply(kha -> kha.planReset(first, Absent.hosts("h3")));
        site.apply(kha -> kha.plan(first, Absent.hosts("h3")));
        site.fleet.boot(site.fleet.host("h3"));
        assertHas("To reset the host, name it in .leaving(..)", site.plan(first).errors());
        assertTrue(site.apply(first.with(c -> c.workers(first.host("h2")).leaving(List.of(first.host("h3")))))
                .isDestructive());
        site.apply(first);
        assertEquals("[]", site.findings(first));
    }

    @Test
    void aWorkerThatARestoreDidNotNameRegistersAgain() {
        site.apply(first);
        var backup = site.backup(first);
        site.apply(kha -> kha.planRestore(Site.cluster(1, "h1", "h2"), backup));
        assertHas("kubelet/registered  on h3", site.apply(first).diff());
        assertTrue(site.plan(first).isUpToDate());
    }

    @Test
    void aStatusIsOfTheClusterThatKnowsTheHosts_butNoKeysAreHandedOut() {
        site.apply(first);
        site.apply(Site.cluster(2, "h4", ""));
        var both = Site.cluster(1, "h4 h1 h3", "h2");
        var status = site.with(kha -> kha.status(both));
        assertTrue(status.host("h1").reachable() && status.host("h2").reachable(), status::toString);
        assertHas("different clusters", status.host("h4").unreachableReason());
        isRefused("different clusters", kha -> kha.access(both));
    }

    @Test
    void oneKhaServesARebuiltAndThenRestoredCluster() {
        site.apply(first);
        var backup = site.backup(first);
        site.with(kha -> {
            for (boolean restored : List.of(false, true)) {
                kha.apply(kha.planReset(first)).orThrow();
                kha.apply(restored ? kha.planRestore(first, backup) : kha.plan(first))
                        .orThrow();
                var status = kha.status(first);
                assertTrue(status.hosts().stream().allMatch(HostStatus::reachable), status::toString);
                assertHas("clusters:", kha.access(first).kubeconfig().revealText());
            }
            return kha;
        });
    }

    @Test
    void mastersOfTwoClustersAreRefusedByEveryOperation() {
        site.apply(Site.cluster(1, "h1", ""));
        site.apply(Site.cluster(2, "h2", ""));
        var both = Site.cluster(1, "h1 h2 h3", "");
        assertHas("the masters belong to different clusters", site.plan(both).errors());
        isRefused("the masters belong to different clusters", kha -> kha.apply(kha.planReset(both)));
        isRefused("the masters belong to different clusters", kha -> kha.backup(both, site.newFile()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlanDoesNotDestroyTheNextCluster(boolean released) {
        site.apply(first);
        if (released) {
            site.asReleased();
        }
        var reset = site.apply(kha -> kha.planReset(first));
        site.apply(first);
        for (var again : List.of(reset, Plan.read(first, reset.toJson()))) {
            assertHas(
                    "the plan was not made for the cluster that the hosts have now",
                    site.with(kha -> assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(again)))));
        }
        assertEquals("[]", site.findings(first));
    }

    @Test
    void noClusterIsFoundedBesideTheNodesOfAnEarlierOne() {
        site.apply(first);
        var identity = identity(first);
        Site.create(site.served("h1").orElseThrow(), "orders");
        var backup = site.backup(first);
        site.reinstall("h1");
        assertHas(
                "An apply would create a new, empty cluster: bring the cluster back by kha.planRestore",
                site.plan(first).errors());
        var moved = Site.cluster(1, "h4", "h2 h3");
        assertHas("hosts that the definition lacks: 10.0.0.1", site.plan(moved).errors());

        site.apply(kha -> kha.planRestore(moved, backup));
        assertEquals(Set.of("orders"), Site.names(site.served("h4").orElseThrow()));
        assertEquals(identity, identity(moved));

        site.reinstall("h4");
        site.apply(kha -> kha.planReset(moved));
        site.apply(moved);
        assertNotEquals(identity, identity(moved));
    }

    /** Among many, most workers do not know the one that the definition lacks. */
    @ParameterizedTest
    @ValueSource(ints = {2, 11})
    void withoutAMasterNoWorkerIsResetWhileTheDefinitionLacksOne(int workers) {
        var all = first.with(c -> c.workers(Hosts.range("10.0.0.11", workers)));
        var fleet = SimulatedFleet.of(all);
        try (var kha = new Lab(all, fleet).kha()) {
            kha.apply(kha.plan(all)).orThrow();
            fleet.crash(fleet.host("h1"));
            var lacking =
                    kha.planReset(all.with(c -> c.workers(all.workers().subList(1, workers))), Absent.hosts("h1"));
            assertEquals(List.of(), lacking.steps());
            assertHas("hosts that the definition lacks: 10.0.0.11", lacking.problems());
            assertEquals(workers, kha.planReset(all, Absent.hosts("h1")).steps().size());
        }
    }

    @Test
    void aDefinitionWhoseOnlyMasterHasLeftChangesNothing() {
        site.apply(first);
        var backup = site.backup(first);
        site.apply(Site.cluster(1, "h1 h4 h5", "h2 h3"));
        var now = Site.cluster(1, "h4", "h2 h3");
        site.apply(now.with(c -> c.leaving(Site.hosts(List.of("h1", "h5")))));

        assertHas("hosts that the definition lacks: 10.0.0.4", site.plan(first).errors());
        assertHas(
                "would create a new, empty cluster",
                site.with(kha -> kha.plan(first, Absent.hosts("h2", "h3"))).errors());
        assertTrue(site.with(kha -> kha.planReset(first)).isEmpty());
        assertHas(
                "still serves at 10.0.0.81:8443",
                site.with(kha -> kha.planRestore(first, backup)).errors());
    }

    @Test
    void itOutlastsAllButARestoreOntoOtherHosts() {
        site.apply(first);
        var identity = identity(first);
        var upgraded = first.with(c -> c.kubernetes("1.37.0"));
        site.apply(upgraded);
        Stream.of(Rotation.values())
                .forEach(stage -> site.apply(kha -> kha.planRotation(upgraded, stage, Rotation.Key.values())));
        var backup = site.backup(upgraded);
        site.apply(kha -> kha.planRestore(upgraded, backup));
        assertEquals(identity, identity(upgraded));
        assertEquals(identity + "\n", site.fleet.host("h1").text(Site.DATA + "/member/kha-identity"));

        var copy = Site.cluster(2, "h4", "h5").with(c -> c.kubernetes("1.37.0"));
        site.apply(kha -> kha.planRestore(copy, backup));
        assertNotEquals(identity, identity(copy));
        assertFalse(
                site.with(kha -> kha.planRestore(copy, backup))
                        .errors()
                        .toString()
                        .contains("another cluster"),
                "a copy takes its origin's backups");
        var ofCopy = site.backup(copy);
        assertHas(
                "belongs to another cluster (identity " + identity.substring(0, 8) + ") than the backup",
                site.with(kha -> kha.planRestore(upgraded, ofCopy)).errors());
        assertHas(
                "h2: the host belongs to another cluster",
                site.plan(copy.with(c -> c.workers(first.workers()))).errors());
    }

    @Test
    void aClusterOfAnEarlierReleaseGetsItWithoutARestart() {
        var cluster = Site.cluster(1, "h1 h2 h3", "h4");
        site.apply(cluster);
        site.asReleased();
        var backup = site.backup(cluster);
        site.fleet.crash(site.fleet.host("h4"));
        var plan = site.apply(kha -> kha.plan(cluster, Absent.hosts("h4")));
        assertEquals(
                List.of("host/identity", "etcd/guarded", "etcd/identity"),
                plan.steps().stream().map(PlannedStep::id).distinct().toList());
        assertFalse(plan.diff().matches("(?s).*systemd: (re)?start.*"), plan::diff);
        var identity = identity(cluster);

        site.fleet.boot(site.fleet.host("h4"));
        site.apply(kha -> kha.planRestore(cluster, backup));
        cluster.hosts()
                .forEach(host -> assertEquals(
                        identity + "\n", site.fleet.host(host.name()).text("/var/lib/kha/identity")));
    }

    @Test
    void aPlanOfFormat1IsRefusedWhereTheIdentityIsStillToBeWritten() {
        site.apply(first);
        site.asReleased();
        site.fleet.host("h2").delete("/etc/sysctl.d/90-kha.conf");
        var plan = site.plan(first);
        var old = (ObjectNode) Json.read(Plans.with(
                        plan,
                        plan.steps().stream()
                                .filter(step -> step.id().equals("host/sysctl"))
                                .toList(),
                        List.of(),
                        1)
                .toJson());
        old.put("format", 1)
                .remove(List.of("identity", "destroys", "revision", "updatesHistory", "highlights", "origin"));
        site.fleet.forget();
        var outcome = site.with(kha -> kha.apply(confirmed(Plan.read(first, old.toString()))));
        assertTrue(outcome.toString().contains("does not show this step"), outcome::toString);
        assertEquals(List.of(), site.fleet.log());
        assertFalse(site.fleet.host("h1").file("/var/lib/kha/identity").exists());
    }

    @Test
    void membersOfTwoEtcdsAreNeverJoined() {
        var all = Site.cluster(1, "h1 h2 h3", "h4");
        var one = Site.cluster(1, "h1", "h4");
        site.apply(all);
        var backup = site.backup(all);
        assertHas(
                "etcd members that are not in the definition are still running",
                site.with(kha -> kha.planRestore(one, backup)).errors());
        List.of("h2", "h3").forEach(name -> site.fleet.crash(site.fleet.host(name)));
        site.apply(kha -> kha.planRestore(one, backup));
        List.of("h2", "h3").forEach(name -> site.fleet.boot(site.fleet.host(name)));

        var divided = "the members belong to different etcd clusters, each with separate data: [h1] and [h2, h3]";
        assertHas(divided, site.plan(all).errors());
        assertHas(divided, site.findings(all));
        isRefused(divided, kha -> kha.backup(all, site.newFile()));
        site.with(kha -> kha.backup(all, site.newFile(), "h2"));

        List.of("h2", "h3").forEach(name -> site.fleet.host(name).stop("kha-etcd.service"));
        assertHas(
                "or a restore left it out: if a restore left it out, its data may be newer than the cluster's. To keep that data, first back it up",
                site.plan(all).errors());
        site.with(kha -> kha.backup(all, site.newFile(), "h2")); // although h1 has the longer log
        isRefused(
                "back up from the surviving member h1",
                kha -> kha.backup(Site.cluster(1, "h1 h2 h5", "h4"), site.newFile(), "h5"));

        // Members that do not run tell nothing until the apply has started them.
        site.fleet.host("h1").stop("kha-etcd.service");
        assertHas(divided, site.with(kha -> assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(all)))));
        assertFalse(site.fleet
                .host("h1")
                .text("/etc/kubernetes/manifests/kube-apiserver.yaml")
                .contains("10.0.0.2:2379"));

        site.apply(one.with(c -> c.leaving(Site.hosts(List.of("h2", "h3")))));
        site.apply(all);
        assertEquals("[]", site.findings(all));
    }

    @Test
    void noClusterTakesTheVipOfAnother() {
        site.apply(Site.cluster(0, "h1", ""));
        var copied = Site.cluster(0, "h2", "");
        var taken =
                "a host that is not a master of this definition answers at the VIP 10.0.0.80:8443: if that host is a master";
        assertHas(taken, site.plan(copied).errors());
        site.apply(Site.cluster(1, "h3", ""));
        assertHas(taken, site.plan(Site.cluster(0, "h3", "")).errors());

        site.fleet.crash(site.fleet.host("h1"));
        site.apply(copied);
        site.fleet.boot(site.fleet.host("h1"));
        site.fleet.host("h2").stop("kha-keepalived.service");
        assertHas(taken, site.findings(copied));
    }
}
