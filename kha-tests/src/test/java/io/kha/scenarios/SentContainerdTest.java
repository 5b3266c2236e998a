package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.HttpProxy;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** containerd and runc from the projects' releases, on simulated hosts. */
class SentContainerdTest extends WithSnapshots {
    private static final String PROGRAM = "/usr/local/bin/containerd";
    private static final String UNIT = "containerd.service";
    private static final int DEBIAN = 0;
    private static final int ROCKY = 1;
    private static final int PACKAGED = 2;

    private Cluster sixLines(String version, int workers) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters(hosts.get(DEBIAN))
                        .workers(hosts.subList(1, 1 + workers))
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.flannel("10.244.0.0/16")));
    }

    private void startOnThreeKindsOfHosts() {
        start(SimulatedFleet.of(hosts));
        host(DEBIAN).write("/etc/os-release", "ID=debian\nVERSION_ID=\"11\"\n");
        host(ROCKY).write("/etc/os-release", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\nVERSION_ID=\"9.6\"\n");
        host(ROCKY).machine("aarch64");
        fleet.repository("containerd", "1.5.13-1", List.of("/usr/bin/containerd"), UNIT, "/usr/bin/containerd");
        host(PACKAGED).install("containerd", "*");
    }

    private List<Integer> hostsOf(Plan plan, String step) {
        return plan.steps().stream()
                .filter(each -> each.id().equals(step))
                .map(each -> hosts.indexOf(cluster.host(each.host())))
                .toList();
    }

    private String runs(int index) {
        var node = fleet.ask("GET", "/api/v1/nodes/" + hosts.get(index).name(), "", "")
                .body();
        assertFalse(node.contains("\"unschedulable\":true"), node);
        return HostParts.of(host(index)).units.launches().get(UNIT).argv().getFirst() + " "
                + node.replaceAll("(?s).*containerd://([\\d.]+).*", "$1");
    }

    private Plan stumbleTo(Cluster wanted) {
        cluster = wanted;
        var plan = kha.plan(cluster);
        Converged.stumbling(kha, fleet, plan, () -> {});
        Converged.check(kha, cluster);
        return plan;
    }

    private Cluster with(String containerd) {
        return cluster.with(c -> c.downloads(d -> d.version("containerd", containerd)));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void fromTheBringUpThroughAnUpgradeToTheReset() {
        startOnThreeKindsOfHosts();
        cluster = sixLines("1.25.16", 2)
                .with(c -> c.system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128")))
                        .images(i -> i.mirror("docker.io", "https://mirror.example.org")
                                .login("registry.example.org", "kha", Secret.of("the-password"))));

        var built = stumbleTo(with("2.2.1"));
        assertEquals(List.of(DEBIAN, ROCKY), hostsOf(built, "runtime/programs"));
        assertEquals(PROGRAM + " 2.2.1", runs(ROCKY));
        assertEquals("/usr/bin/containerd 1.5.13", runs(PACKAGED));
        assertFalse(host(DEBIAN).installed("containerd").installed());
        assertEquals(List.of(), host(ROCKY).below("/etc/yum.repos.d"));
        var configuration = host(DEBIAN).text("/etc/containerd/config.toml");
        List.of("SystemdCgroup = true", "/etc/containerd/certs.d", "registry.example.org")
                .forEach(words -> says(words, configuration));
        says(
                "proxy.example.org",
                HostParts.of(host(DEBIAN)).units.launches().get(UNIT).environment());
        fleet.forget();
        assertTrue(kha.plan(cluster).isUpToDate());
        assertEquals(1, fleet.executions().get(hosts.get(DEBIAN).name()));

        // Only a worker's package is too old for the new kubelet, so all change in the kubelet's drain.
        var upgrade = stumbleTo(with("2.3.1").with(c -> c.kubernetes("1.26.15")));
        assertEquals(List.of(), hostsOf(upgrade, "runtime/programs"));
        assertEquals(List.of(), hostsOf(upgrade, "upgrade/containerd"));
        List.of(DEBIAN, ROCKY, PACKAGED).forEach(index -> assertEquals(PROGRAM + " 2.3.1", runs(index)));
        var converted = host(DEBIAN).text("/etc/containerd/config.toml");
        List.of(
                        "version = 4",
                        "SystemdCgroup = true",
                        "/etc/containerd/certs.d",
                        "cri.v1.images\".registry.configs.\"registry.example.org")
                .forEach(words -> says(words, converted));
        assertFalse(converted.contains("grpc.v1.cri"), converted);
        Converged.check(kha, with("2.2.1"));

        host(ROCKY).delete(PROGRAM + "-shim-runc-v2");
        says(
                "containerd-shim-runc-v2 is missing, so the node",
                kha.verify(cluster).findings());
        assertEquals(List.of(ROCKY), hostsOf(Converged.to(kha, cluster), "upgrade/containerd"));

        apply(kha.planReset(cluster));
        assertTrue(host(DEBIAN).unit(UNIT).isActive());
        var again = kha.plan(cluster);
        assertEquals(List.of(), again.errors());
        assertEquals(List.of(), hostsOf(again, "runtime/programs"));
    }

    @Test
    void thePlanTellsWhatIsWrongWithAConfigurationThatStays() {
        startOnThreeKindsOfHosts();
        var file = "/etc/containerd/config.toml";
        var debians = "version = 2\n[plugins.\"io.containerd.grpc.v1.cri\".cni]\n  bin_dir = \"/usr/lib/cni\"\n";
        var cri = "version = 2\n[plugins.\"io.containerd.grpc.v1.cri\"]\n";
        cluster = sixLines("1.38.0", 2).with(c -> c.images(i -> i.repository("registry.example.org/k8s")));
        host(DEBIAN).write(file, debians);
        says("delete " + file + ", and kha writes its own", kha.plan(cluster).errors());

        // One host has no containerd, the other's is too old.
        List.of(DEBIAN, PACKAGED).forEach(index -> host(index).write(file, cri));
        says(
                hosts.get(DEBIAN).name() + ", " + hosts.get(PACKAGED).name() + ": " + file + " names no pause image",
                kha.plan(cluster).problems());

        host(DEBIAN).write(file, cri + "  sandbox_image = \"registry.k8s.io/pause:3.8\"\n");
        host(PACKAGED).write(file, cri + "  sandbox_image = \"registry.example.org/k8s/pause:3.8\"\n");
        var problems = kha.plan(cluster).problems();
        says(
                hosts.get(DEBIAN).name() + ": containerd starts every pod with the image registry.k8s.io/pause:3.8",
                problems);
        assertFalse(problems.toString().contains("names no pause image"), problems::toString);
    }

    static void asUbuntu2004(SimulatedFleet fleet, String name) {
        fleet.host(name).write("/etc/os-release", "ID=ubuntu\nID_LIKE=debian\nVERSION_ID=\"20.04\"\n");
        fleet.program("uname", (_, argv, _) -> Program.ok(argv.contains("-r") ? "5.4.0-216-generic\n" : "x86_64\n"));
    }

    private Cluster withRunc(String version) {
        return cluster.with(c -> c.downloads(d -> d.version("runc", version)));
    }

    @Test
    void nodesKeepTheRuncOfAnEarlierKha_untilTheDefinitionSetsOne() {
        start(SimulatedFleet.of(hosts));
        cluster = sixLines("1.34.3", 1);
        Converged.to(kha, withRunc("1.4.3"));
        assertFalse(kha.plan(withRunc("1.4.3")).problems().toString().contains("runc"));

        var plan = kha.plan(cluster);
        assertTrue(plan.isUpToDate());
        says(
                "runc 1.4.3 from an earlier version of kha stays installed, although kha now defaults to 1.5.4",
                plan.problems());
        assertEquals(List.of(), kha.verify(cluster).findings());
        cluster = sixLines("1.34.3", 2);
        assertEquals(List.of(2), hostsOf(kha.plan(cluster), "runtime/programs"));
        cluster = sixLines("1.34.3", 1);
        assertEquals(List.of(0, 1), hostsOf(kha.plan(withRunc("1.5.4")), "upgrade/containerd"));

        // There it starts no pod, so nothing has to be drained.
        asUbuntu2004(fleet, hosts.getFirst().name());
        says(
                "runc 1.4.3 starts no container on Ubuntu's kernel 5.4",
                kha.plan(withRunc("1.4.3")).errors());
        assertEquals(List.of(0), hostsOf(Converged.to(kha, cluster), "runtime/programs"));
        says("v1.5.4", host(0).text("/usr/local/sbin/runc"));
    }

    @Test
    void nodesKeepTheContainerdOfAnEarlierKha_untilTheDefinitionSetsOne() {
        start(SimulatedFleet.of(hosts));
        cluster = sixLines("1.34.3", 1);
        Converged.to(kha, with("2.3.4"));

        var plan = kha.plan(cluster);
        assertTrue(plan.isUpToDate());
        says(
                "containerd 2.3.4 from an earlier version of kha stays installed, although kha now defaults to 2.3.9",
                plan.problems());
        assertEquals(List.of(), kha.verify(cluster).findings());

        cluster = sixLines("1.34.3", 2);
        assertEquals(List.of(), hostsOf(Converged.to(kha, cluster), "upgrade/containerd"));
        assertEquals(List.of(PROGRAM + " 2.3.4", PROGRAM + " 2.3.9"), List.of(runs(1), runs(2)));
        assertEquals(List.of(0, 1), hostsOf(kha.plan(with("2.3.9")), "upgrade/containerd"));
    }

    @Test
    void aRuncThatFailsOnTheKernelIsNotSent() {
        start(SimulatedFleet.of(hosts));
        cluster = sixLines("1.34.3", 1);
        asUbuntu2004(fleet, hosts.get(1).name());
        assertEquals(List.of(), kha.plan(cluster).errors());
        var errors = kha.plan(withRunc("1.5.0")).errors();
        assertEquals(
                List.of(hosts.get(1).name()),
                errors.stream().map(Diagnostic::where).toList());
        says("set .downloads(d -> d.version(\"runc\", \"1.5.4\"))", errors);
        says("runc 1.3.7 starts no container", kha.plan(withRunc("1.3.7")).errors());
    }

    @Test
    void theOnlyApiserverOutlivesItsContainerd() {
        start(SimulatedFleet.of(hosts));
        cluster = sixLines("1.34.3", 2).with(c -> c.etcd(Etcd.stacked()));
        Converged.to(kha, with("2.1.4"));
        var summary = kha.plan(with("2.3.4")).summary();
        says("drains 3 nodes", summary);
        assertFalse(summary.contains("the API is unavailable while"), summary);
    }

    @Test
    void aPlanSaysThatContainerdIsNotDowngraded() {
        start(SimulatedFleet.of(hosts));
        cluster = sixLines("1.34.3", 1);
        apply(kha.plan(with("2.3.4")));
        var plan = kha.plan(with("2.1.4"));
        assertTrue(plan.isUpToDate());
        says("containerd 2.3.4 stays, because kha does not downgrade it", plan.problems());
    }

    @Test
    void aClusterFromBinariesGetsANewerVersionNodeByNode() {
        startOnThreeKindsOfHosts();
        cluster = sixLines("1.36.2", 1).with(c -> c.binaries(Binaries.units()));
        Converged.to(kha, with("2.2.1"));

        says(
                "the host has containerd 2.2.1, not 2.3.1",
                kha.verify(with("2.3.1")).findings());
        cluster = with("2.3.1");
        assertEquals(List.of(DEBIAN, ROCKY), hostsOf(Converged.to(kha, cluster), "upgrade/containerd"));
        assertEquals(PROGRAM + " 2.3.1", runs(ROCKY));

        // The only master has no API for a drain.
        host(DEBIAN).delete(PROGRAM);
        fleet.crash(host(DEBIAN));
        fleet.boot(host(DEBIAN));
        var repair = kha.plan(cluster);
        assertEquals(List.of(DEBIAN), hostsOf(repair, "runtime/programs"));
        apply(repair);
        assertEquals(PROGRAM + " 2.3.1", runs(DEBIAN));
    }
}
