package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cni;
import io.kha.DualStack;
import io.kha.HttpProxy;
import io.kha.InvalidClusterException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The pods' network among the hosts' own: overlaps, and the MTU. */
class HostNetworksTest {
    private static final String WORKER = "ip-10-0-0-11";
    private static final String MTU = "/sys/class/net/eth0/mtu";
    private static final String BRIDGE = "/etc/cni/net.d/10-kha.conflist";

    private final Lab lab = new Lab();

    private static void has(Lab lab, String... problems) {
        var found = lab.plan().problems().stream()
                .map(problem -> problem.severity() + " " + problem.where() + ": " + problem.what())
                .filter(problem -> problem.contains(" overlaps "))
                .map(problem -> problem.replaceFirst(", so .*", ""))
                .toList();
        assertEquals(List.of(problems), found);
    }

    /** Gives the worker further addresses, each as an interface and an address with its prefix length. */
    private static void interfaces(Lab lab, String... more) {
        lab.fleet.program("ip", (host, argv, _) -> {
            var lines = new StringBuilder("2: eth0    inet " + host.address() + "/24 scope global eth0\n");
            for (var each : host.name().equals(WORKER) ? more : new String[0]) {
                lines.append("3: " + each.replace(" ", "    inet ") + " scope global\n");
            }
            return Program.ok(argv.contains("addr") ? lines.toString() : "");
        });
    }

    @Test
    void a_new_cluster_is_refused_if_its_pods_would_have_what_hosts_need() {
        lab.fleet.host(WORKER).addAddress("10.244.1.21");
        lab.fleet.hosts().forEach(host -> host.write("/etc/resolv.conf", "nameserver 10.244.0.53\n"));
        var defined = lab.cluster.with(c ->
                c.dns(d -> d.upstream("10.244.0.54:5353")).system(s -> s.proxy(HttpProxy.at("http://10.96.7.7:3128"))));
        has(
                new Lab(defined, lab.fleet),
                "ERROR ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3 and 1 more: the pod network 10.244.0.0/16 overlaps the name server 10.244.0.53",
                "ERROR ip-10-0-0-11: the pod network 10.244.0.0/16 overlaps the network 10.244.1.0/24 of the interface eth0",
                "ERROR dns.upstream: the pod network 10.244.0.0/16 overlaps the server 10.244.0.54 of dns.upstream",
                "WARNING system.proxy: the service network 10.96.0.0/12 overlaps the server 10.96.7.7 of system.proxy");
    }

    @Test
    void the_second_family_counts_too() {
        var dual = DualStack.of("fd02::/56", "fd00:20::/112");
        for (var host : lab.cluster.hosts()) {
            dual = dual.address(host.name(), "fd00::" + host.address().replaceFirst(".*\\.", ""));
        }
        var both = dual;
        var two = new Lab(lab.cluster.with(c -> c.dualStack(both)));
        has(two);
        two.fleet.host(WORKER).addAddress("fd02:0:0:1::21");
        has(
                two,
                "ERROR ip-10-0-0-11: the pod network fd02::/56 overlaps the network fd02:0:0:1::/64 of the interface eth0");
    }

    @Test
    void wider_routes_and_what_a_reset_cluster_has_left_are_no_overlap() {
        interfaces(
                lab,
                "cni0 10.244.3.1/24",
                "flannel.1 10.244.3.0/32",
                "kube-ipvs0 10.96.0.1/32",
                "docker0 172.17.0.1/16");
        lab.fleet.host(WORKER).parts().routes.put("-4", """
                default via 10.0.0.254 dev eth0 proto dhcp src 10.0.0.11 metric 100
                10.0.0.0/8 via 10.0.0.254 dev eth0
                10.244.0.0/24 via 10.0.0.1 dev eth0
                10.244.1.0/24 via 10.0.0.99 dev eth0 proto 107
                10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink
                blackhole 10.244.4.0/26 proto 80
                10.244.4.7 dev cali0123456789a scope link
                """);
        has(lab);
    }

    @Test
    void what_may_be_unused_gets_a_warning() {
        interfaces(lab, "docker0 10.244.9.1/24", "eth1 10.250.0.1/10");
        lab.fleet.host(WORKER).parts().routes.put("-4", "10.244.128.0/20 via 10.0.0.254 dev eth0 proto static\n");
        var overlaps = "WARNING ip-10-0-0-11: the pod network 10.244.0.0/16 overlaps the ";
        has(
                lab,
                overlaps + "network 10.244.9.0/24 of the interface docker0",
                overlaps + "network 10.192.0.0/10 of the interface eth1",
                overlaps + "route to 10.244.128.0/20");
    }

    @Test
    void a_running_cluster_is_not_refused_and_is_only_warned_of_a_new_host() {
        var built = Lab.built();
        built.fleet.hosts().forEach(host -> host.addAddress("10.244.200.1"));
        has(built);
        built.wipe(WORKER);
        has(
                built,
                "WARNING ip-10-0-0-11: the pod network 10.244.0.0/16 overlaps the network 10.244.200.0/24 of the interface eth0");
    }

    private static void pods(Lab lab, int mtu) {
        lab.apply().orThrow();
        for (var host : lab.fleet.hosts()) {
            var text = host.text(BRIDGE).replace(" ", "");
            assertTrue(mtu == 0 ? !text.contains("mtu") : text.contains("\"mtu\":" + mtu + ","), text);
        }
        lab.isDone();
    }

    @Test
    void an_mtu_that_is_not_applied_yet_is_named_as_the_definitions() {
        var built = Lab.built();
        var smaller = new Lab(
                built.cluster.with(c -> c.network(Cni.bridge("10.244.0.0/16").mtu(1400))), built.fleet);
        assertTrue(smaller.findings("network/routes").getFirst().contains("1500, but the definition has 1400"));
    }

    @Test
    void a_running_cluster_gets_the_smallest_mtu_of_its_nodes_unless_the_definition_has_one() {
        var built = Lab.built();
        pods(built, 0);
        built.fleet.host(WORKER).write(MTU, "1400\n");
        assertTrue(
                built.findings("network/routes").getFirst().contains("an MTU of 1500, but the network's MTU is 1400"));
        assertTrue(built.plan().diff().contains("new pods get an MTU of 1400, and running pods keep 1500"));
        pods(built, 1400);
        pods(
                new Lab(
                        built.cluster.with(
                                c -> c.network(Cni.bridge("10.244.0.0/16").mtu(1300))),
                        built.fleet),
                1300);
        pods(built, 1400);
        built.fleet.cut(built.fleet.host(WORKER));
        assertFalse(built.plan().diff().contains("MTU"), "the silent node is the reason for it");
    }

    @Test
    void jumbo_frames_are_for_new_clusters() {
        lab.fleet.hosts().forEach(host -> host.write(MTU, "9000\n"));
        pods(lab, 9000);
        var built = Lab.built();
        built.fleet.hosts().forEach(host -> host.write(MTU, "9000\n"));
        built.isDone();
    }

    @Test
    void pods_that_keep_a_larger_mtu_are_named() {
        var built = Lab.built(lab.cluster);
        built.fleet.program(
                "ip",
                (host, argv, _) -> Program.ok(
                        argv.contains("link") && host.name().equals(WORKER)
                                ? "7: veth1a@if2: <BROADCAST,UP> mtu 9000 qdisc noqueue master cni0 state UP\n"
                                : ""));
        assertEquals(
                1,
                built.findings("network/routes").stream()
                        .filter(found -> found.contains(WORKER + ": pods still run with an MTU of 9000"))
                        .count());
    }

    @Test
    void only_the_bridge_takes_an_mtu_and_only_a_possible_one() {
        for (var network : List.of(
                Cni.flannel("10.244.0.0/16").mtu(1400),
                Cni.bridge("10.244.0.0/16").mtu(100))) {
            var refusal = assertThrows(InvalidClusterException.class, () -> lab.cluster.with(c -> c.network(network)));
            assertTrue(refusal.toString().contains("network.mtu"), refusal::toString);
        }
    }
}
