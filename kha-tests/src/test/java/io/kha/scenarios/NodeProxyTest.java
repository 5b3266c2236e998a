package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters with a proxy on every node, on simulated hosts. */
class NodeProxyTest {
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 5);
    private static final Host WORKER = HOSTS.get(3);
    private static final Host SPARE = HOSTS.get(4);
    private static final String ALL = "/etc/kha/apiservers/all.conf";
    private static final Cluster THREE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(HOSTS.subList(0, 3))
                    .workers(List.of(WORKER))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private static final Cluster ONE =
            THREE.with(c -> c.masters(HOSTS.subList(0, 1)).etcd(Etcd.external()));

    private static List<String> steps(Plan plan) {
        return plan.steps().stream()
                .filter(step -> !step.ops().isEmpty())
                .map(PlannedStep::id)
                .distinct()
                .toList();
    }

    /** Simulated pods leave a node as soon as it is away and keep their age, so both DNS pods may stay on the other one. */
    private static List<String> findings(Kha kha, Cluster cluster) {
        return kha.verify(cluster).findings().stream()
                .map(Diagnostic::check)
                .filter(check -> !check.equals("dns/pods"))
                .toList();
    }

    private static void converge(Kha kha, Plan plan) {
        kha.apply(plan).orThrow();
        var again = kha.plan(plan.cluster());
        assertTrue(again.isUpToDate(), again::diff);
        assertEquals(List.of(), findings(kha, plan.cluster()));
    }

    private static void refused(Plan plan, String words) {
        assertTrue(
                plan.problems().stream()
                        .anyMatch(problem -> problem.isError() && problem.what().contains(words)),
                plan::toString);
    }

    @Test
    void aDeadMasterIsReplacedAtAnotherAddressWithoutARestartOfAnyProxy() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            fleet.crash(fleet.host(HOSTS.get(0).name()));
            assertTrue(kha.access(THREE).kubeconfig().revealText().contains("server: https://10.0.0.2:6443"));
            var replaced = THREE.with(
                    c -> c.masters(List.of(HOSTS.get(1), HOSTS.get(2), SPARE)).leaving(List.of(HOSTS.get(0))));
            var plan = kha.plan(replaced, Absent.hosts(HOSTS.get(0).name()));
            assertEquals(
                    List.of(SPARE.name()),
                    plan.steps().stream()
                            .filter(step -> step.id().equals("endpoint/proxy")
                                    && !step.ops().isEmpty())
                            .map(PlannedStep::host)
                            .toList());
            kha.apply(plan).orThrow();
            Converged.check(kha, replaced.with(c -> c.leaving(List.of())));
            var known = fleet.host(WORKER.name()).text(ALL);
            assertTrue(known.contains("10.0.0.5:") && !known.contains("10.0.0.1:"), known);
        }
    }

    @Test
    void anAbsentNodeKeepsOneOfTheMastersThatItKnows() {
        var fleet = Built.fleet(ONE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            var worker = fleet.host(WORKER.name());
            fleet.cut(worker);
            var grown = ONE.with(c -> c.masters(HOSTS.subList(0, 3)));
            kha.apply(kha.plan(grown, Absent.hosts(WORKER.name()))).orThrow();
            var moved = ONE.with(
                    c -> c.masters(List.of(HOSTS.get(1), HOSTS.get(2), SPARE)).leaving(List.of(HOSTS.get(0))));
            refused(
                    kha.plan(moved, Absent.hosts(WORKER.name())),
                    "its API proxy lists only the masters 10.0.0.1, which are all being removed");
            fleet.heal(worker);
            assertEquals(List.of("endpoint/proxy"), findings(kha, grown));

            // The worker knows only the master that leaves, and must have the API all along.
            var known = new ArrayList<String>();
            fleet.failAlways(
                    point -> point.op() != null
                            && point.host().equals(HOSTS.get(0).name())
                            && point.is(Op.Exec.class)
                            && !known.add(worker.text(ALL)),
                    Fault.exit(1, "never"));
            converge(kha, kha.plan(moved));
            assertTrue(known.getFirst().contains("10.0.0.5:"), known::toString);
            assertFalse(fleet.host(HOSTS.get(1).name())
                    .file("/etc/kha/apiservers/absent")
                    .exists());
        }
    }

    @Test
    void aStoppedProxyIsFoundAndStarted() {
        var fleet = Built.fleet(ONE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            fleet.host(WORKER.name()).stop("kha-nginx.service");
            var checks = kha.verify(ONE).findings().stream()
                    .filter(finding -> finding.host().equals(WORKER.name()))
                    .map(Diagnostic::check)
                    .toList();
            assertTrue(checks.containsAll(List.of("endpoint/proxy", "endpoint/reached")), checks::toString);
            converge(kha, kha.plan(ONE));
        }
    }

    @Test
    void usersGetAMasterAndAdoptionGetsTheProxy() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            var person =
                    kha.access(THREE, "ann", Duration.ofDays(1)).kubeconfig().revealText();
            assertTrue(person.contains("server: https://10.0.0.1:6443"));
            var refusal = assertThrows(KhaException.class, () -> kha.joinCommand(THREE, Duration.ofHours(1)));
            assertTrue(refusal.getMessage().contains("a proxy on every node"), refusal::getMessage);
            Built.withoutHistory(fleet);
            assertEquals(THREE.endpoint(), kha.adopt(HOSTS.getFirst()).endpoint());
            assertEquals(List.of(), kha.status(THREE).unknown());
        }
    }

    @Test
    void theDrillSwitchesAMasterOff() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            var report = kha.run(kha.drill(
                    THREE,
                    d -> d.parts(Drill.HOST).power(new Drill.Power() {
                        @Override
                        public void off(Host host) {
                            fleet.crash(fleet.host(host.name()));
                        }

                        @Override
                        public void on(Host host) {
                            fleet.boot(fleet.host(host.name()));
                        }
                    })));
            assertTrue(report.passed() && report.toString().contains("all others"), report::toString);
        }
    }

    @Test
    void reorderedMastersChangeNothing(@TempDir Path folder) {
        for (var cluster : List.of(THREE, Layout.STACKED.cluster(folder))) {
            var fleet = cluster.equals(THREE) ? Built.fleet(THREE, HOSTS) : Built.fleet(cluster);
            try (var kha = Built.kha(fleet)) {
                var reordered = cluster.with(c -> c.masters(List.of(HOSTS.get(2), HOSTS.get(0), HOSTS.get(1))));
                assertEquals(
                        List.of(),
                        steps(kha.plan(reordered)).stream()
                                .filter(id -> id.startsWith("endpoint/"))
                                .toList());

                if (cluster.endpoint().vip().isPresent()) {
                    // A master that has lost its files gets its former priority, which no other has.
                    var master = fleet.host(HOSTS.get(2).name());
                    var before = master.text("/etc/kha/keepalived.conf");
                    List.of("/etc/kha/keepalived.conf", "/etc/kha/nginx.conf").forEach(master::delete);
                    Converged.to(kha, reordered);
                    assertEquals(before, master.text("/etc/kha/keepalived.conf"));
                }
            }
        }
    }

    @Test
    void theClusterIsUpgradedRotatedRestoredOntoAnotherMasterAndReset(@TempDir Path folder) {
        var fleet = Built.fleet(ONE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            var later = ONE.with(c -> c.kubernetes("1.35.2"));
            converge(kha, kha.plan(later));
            for (var stage : Rotation.values()) {
                kha.apply(kha.planRotation(later, stage, Rotation.Key.values())).orThrow();
            }
            var backup = Backup.at(folder.resolve("backup"));
            kha.backup(later, backup);
            fleet.crash(fleet.host(HOSTS.getFirst().name()));
            var elsewhere = later.with(c -> c.masters(List.of(SPARE)));
            converge(kha, kha.planRestore(elsewhere, backup));
            kha.apply(kha.planReset(elsewhere)).orThrow();
            var worker = fleet.host(WORKER.name());
            assertEquals(List.of(), worker.below("/etc/kha"));
            assertFalse(worker.unit("kha-nginx.service").isActive()
                    || worker.unit("kha-apiservers.service").isActive());
        }
    }

    @Test
    void binariesAndDockerHaveProxiesToo() {
        var binaries = ONE.with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units()));
        try (var kha = Built.kha(SimulatedFleet.of(binaries))) {
            Converged.to(kha, binaries);
        }
        var docker = ONE.with(c -> c.kubernetes("1.20.2"));
        var fleet = SimulatedFleet.of(docker);
        try (var kha = Built.kha(fleet)) {
            Converged.to(kha, docker);
            assertTrue(HostParts.of(fleet.host(WORKER.name()))
                    .containers
                    .state("kha-nginx")
                    .running());
        }
    }
}
