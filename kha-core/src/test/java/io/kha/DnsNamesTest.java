package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the DNS names of hosts are looked up. */
class DnsNamesTest {
    private final Map<String, List<String>> records = new HashMap<>(
            Map.of("m1.example.org", List.of("fd00:0:0:0:0:0:0:1", "10.0.0.1"), "w1.example.org", List.of("10.0.0.2")));
    private final List<String> asked = new ArrayList<>();
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(Host.of("m1", "M1.example.org"))
                    .workers("w1.example.org")
                    .etcd(Etcd.external("m1.example.org"))
                    .programs(Programs.present())
                    .network(Cni.bridge("10.244.0.0/16")));

    private Plan plan(Cluster defined) {
        var fleet = SimulatedFleet.of(Hosts.of("10.0.0.1", "10.0.0.2", "fd00::1"));
        try (var kha = Kha.over(
                fleet,
                o -> o.recipe(Recipe.of(List.of())).resolver(name -> {
                    asked.add(name);
                    return records.getOrDefault(name, List.of());
                }))) {
            return kha.plan(defined);
        }
    }

    private List<String> problems(Cluster defined) {
        return assertThrows(InvalidClusterException.class, () -> plan(defined)).problems().stream()
                .map(problem -> problem.where() + ": " + problem.what())
                .toList();
    }

    @Test
    void aRangeWithADashIsNoName() {
        for (var range : List.of("10.0.0.21-23", "10.0.0.21-10.0.0.23")) {
            var text = Definition.toYaml(cluster).replace("w1.example.org", range);
            var refusal = assertThrows(InvalidClusterException.class, () -> Definition.parse(text));
            assertTrue(refusal.getMessage().contains("write a range as \"10.0.0.[21:23]\""), refusal::getMessage);
        }
    }

    @Test
    void eachNameIsLookedUpOnceAndShown() {
        var plan = plan(cluster);
        assertEquals(List.of("m1.example.org", "w1.example.org"), asked);
        var master = Host.of("m1", "10.0.0.1");
        assertEquals(
                List.of(master, Host.of("w1.example.org", "10.0.0.2")),
                plan.cluster().hosts());
        assertEquals(List.of(master), plan.cluster().etcdMembers());
        assertEquals(Optional.of("m1.example.org"), plan.cluster().dnsName(master));
        var lines = "  m1.example.org has the address 10.0.0.1\n  w1.example.org has the address 10.0.0.2\n";
        assertTrue(plan.diff().contains(lines), plan::diff);
        assertTrue(plan.summary().contains(lines), plan::summary);
    }

    @Test
    void aCloudFindsAMachineByItsDnsName() {
        var cloud = cluster.with(c -> c.cloudProvider(CloudProvider.external()));
        assertEquals(List.of(), plan(cloud).errors());
        var unnamed = assertThrows(InvalidClusterException.class, () -> cloud.with(c -> c.workers("10.0.0.2")));
        assertTrue(unnamed.getMessage().contains("named after their addresses: ip-10-0-0-2"), unnamed::getMessage);
    }

    @Test
    void aPoolKeepsItsHosts() {
        var pooled = cluster.with(c -> c.workers(List.of())
                .pools(
                        Pool.named("gpu").hosts("w1.example.org"),
                        Pool.named("big").hosts("m1")));
        var resolved = plan(pooled).cluster();
        assertEquals(
                List.of("10.0.0.1 big", "10.0.0.2 gpu"),
                resolved.hosts().stream()
                        .map(host -> host.address() + " "
                                + resolved.node(host).pool().orElseThrow().name())
                        .toList());
    }

    @Test
    void aClusterOfIpv6TakesTheOtherRecord() {
        var six = cluster.with(
                c -> c.workers(List.of()).network(Cni.bridge("fd01::/56")).serviceSubnet("fd02::/112"));
        assertEquals(List.of(Host.of("m1", "fd00::1")), plan(six).cluster().hosts());
    }

    @Test
    void aSavedPlanKeepsItsAddresses() {
        var plan = plan(cluster);
        var saved = Plan.read(cluster, plan.toJson());
        assertEquals(plan.cluster(), saved.cluster());
        assertEquals(plan.toJson(), saved.toJson());

        var grown = cluster.with(c -> c.workers("w1.example.org", "w2.example.org"));
        assertEquals(
                "the plan has no address for w2.example.org: use the cluster that it was made for, or plan again",
                assertThrows(KhaException.class, () -> Plan.read(grown, plan.toJson()))
                        .getMessage());
        assertFalse(plan(plan.cluster().with(_ -> {})).toJson().contains("addresses"));
    }

    @Test
    void allUnusableNamesAreRefusedAtOnce() {
        records.putAll(Map.of(
                "two",
                List.of("10.0.0.3", "10.0.0.4"),
                "own",
                List.of("127.0.1.1"),
                "six",
                List.of("fd00::3"),
                "blocked",
                List.of("0.0.0.0")));
        assertEquals(
                List.of(
                        "two: two resolves to 10.0.0.3, 10.0.0.4, but a host of this cluster needs exactly one IPv4 address",
                        "own: own resolves to 127.0.1.1, which is a loopback address",
                        "six: six resolves to fd00::3, but a host of this cluster needs exactly one IPv4 address",
                        "blocked: blocked resolves to 0.0.0.0, which cannot be the address of a host"),
                problems(cluster.with(
                        c -> c.workers("two", "own", "six", "blocked").leaving("gone"))));
    }

    @Test
    void theAddressesAreCheckedLikeWrittenOnes() {
        records.put("w1.example.org", List.of("10.0.0.1"));
        assertEquals(List.of("workers[0]: 10.0.0.1 is also the address of masters[0]"), problems(cluster));
    }
}
