package io.kha;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.model.PortRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The packages, services, modules, kernel settings and ports of a definition. */
class SystemNamesTest {
    private static final Host WORKER = Host.of("w1", "10.0.0.11");
    private static final Cluster PLAIN = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(WORKER)
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.present()));

    private static Cluster pooled(UnaryOperator<OperatingSystem> system) {
        return PLAIN.with(c -> c.pools(Pool.named("storage").hosts("w1").system(system)));
    }

    private static void refused(String where, String what, UnaryOperator<OperatingSystem> system) {
        var problems = assertThrows(InvalidClusterException.class, () -> pooled(system))
                .problems();
        assertEquals(
                List.of("pools[0].system" + where),
                problems.stream().map(Diagnostic::where).toList());
        assertTrue(problems.getFirst().what().contains(what), problems::toString);
    }

    @Test
    void aPoolAddsToTheCluster() {
        var cluster = pooled(s -> s.modules("nfs", "rbd").sysctl(Map.of("vm.swappiness", "1")))
                .with(c -> c.system(s -> s.modules("nfs").sysctl(Map.of("vm.swappiness", "9", "kernel.panic", "10"))));
        assertEquals(List.of("nfs", "rbd"), cluster.node(WORKER).system().modules());
        assertEquals(
                Map.of("vm.swappiness", "1", "kernel.panic", "10"),
                cluster.node(WORKER).system().sysctl());
        assertEquals(cluster.system(), cluster.node(cluster.host("m1")).system());
    }

    @Test
    void theManualsExampleHasStorageInOnePool() throws IOException {
        var cluster = Definition.parse(
                Files.readString(Path.of("../docs/guides/build/hosts.md")).split("```(yaml)?", -1)[1]);
        var system = cluster.node(cluster.workers().getFirst()).system();
        assertEquals(List.of("nfs-utils", "iscsi-initiator-utils"), system.rhelPackages());
        assertEquals(Map.of("fs.inotify.max_user_instances", "8192"), system.sysctl());
    }

    @Test
    void namesAreNeverOptionsOrPatterns() {
        for (var name : List.of("", "-o", "a b", "a*", "a=1", "$(a)", "a\nb", "../a")) {
            refused(".packages[0]", "not the name", s -> s.packages(name));
            refused(".services[0]", "not the name", s -> s.services(name));
            refused(".modules[0]", "not the name", s -> s.modules(name));
            refused(".ports[0]", "not a port", s -> s.ports(name));
        }
        refused(".debianPackages[0]", "not the name", s -> s.debianPackages("openssh-server-"));
        refused(".sysctl.vm./.a", "not the name", s -> s.sysctl(Map.of("vm./.a", "1")));
        refused(
                ".sysctl.vm.swappiness",
                "control characters",
                s -> s.sysctl(Map.of("vm.swappiness", "1\nkernel.panic=0")));
        pooled(s -> s.packages("g++").services("wg-quick@wg0").sysctl(Map.of("net.ipv4.conf.eth0/100.rp_filter", "0")));
    }

    @Test
    void whatContradictsTheClusterIsRefused() {
        refused(".sysctl.net.ipv4.ip_forward", "needs the value 1", s -> s.sysctl(Map.of("net.ipv4.ip_forward", "0")));
        refused(
                ".sysctl.vm.overcommit_memory",
                "needs the value 1",
                s -> s.sysctl(Map.of("vm.overcommit_memory", "2")));
        refused(".sysctl.net.nf_conntrack_max", "kube-proxy", s -> s.sysctl(Map.of("net.nf_conntrack_max", "9")));
        refused(".rhelPackages[0]", "kha manages", s -> s.rhelPackages("kubelet"));
        refused(".packages[0]", "without rules", s -> s.packages("firewalld"));
        refused(".services[0]", "kha starts", s -> s.services("containerd"));
        refused("", "a pool cannot", OperatingSystem::firewallOff);
    }

    @Test
    void unitsAndPackagesThatWouldHarmAreRefused() {
        for (var unit : List.of("reboot.target", "kexec.target", "rescue", "emergency.target", "systemd-poweroff")) {
            refused(".services[0]", "out of service", s -> s.services(unit));
        }
        refused(".packages[0]", "kha manages", s -> s.packages("runc"));
        for (var unit : List.of("keepalived", "nginx.service", "etcd")) {
            var all =
                    assertThrows(InvalidClusterException.class, () -> PLAIN.with(c -> c.system(s -> s.services(unit))));
            assertTrue(all.problems().getFirst().what().contains("kha runs its own"), all::toString);
            assertThrows(
                    InvalidClusterException.class,
                    () -> PLAIN.with(
                            c -> c.pools(Pool.named("first").hosts("m1").system(s -> s.services(unit)))));
            pooled(s -> s.services(unit, "nfs-client.target"));
        }
        assertDoesNotThrow(() -> PLAIN.with(
                c -> c.endpoint(Endpoint.existing("10.0.0.80", 6443)).system(s -> s.services("keepalived", "nginx"))));
    }

    @Test
    void portsAreReadAsTheyAreWritten() {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            int first = random.nextInt(70000) - 1000;
            var range = new PortRange(
                    first, random.nextBoolean() ? first : random.nextInt(70000), random.nextBoolean() ? "tcp" : "udp");
            assertEquals(
                    Optional.of(range).filter(r -> 0 < r.first() && r.first() <= r.last() && r.last() < 65536),
                    PortRange.of(range.toString()));
        }
    }
}
