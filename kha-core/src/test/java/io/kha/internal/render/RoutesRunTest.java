package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cni;
import io.kha.DualStack;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that sets routes, run twice, and once more when a host has gone. */
class RoutesRunTest {
    @TempDir
    Path folder;

    @Test
    void itCanBeRunAgainAndForgetsHostsThatAreGone() throws IOException {
        Tool.of("ip");
        Tool.of("iptables");
        var namespace = new Namespace();
        var cluster = Samples.cluster("1.36.2").with(c -> c.network(Cni.bridge("10.244.0.0/16")));
        var all = PodSubnets.assign(cluster, IpFamily.of(cluster).getFirst(), Map.of());
        var fewer = new HashMap<>(all);
        fewer.remove(Samples.W1);
        Files.writeString(
                folder.resolve("all"), ofFirstMaster(Map.of(IpFamily.of(cluster).getFirst(), all)));
        Files.writeString(
                folder.resolve("fewer"),
                ofFirstMaster(Map.of(IpFamily.of(cluster).getFirst(), fewer)));
        var output = namespace.run(folder, """
                mount -t tmpfs none /run
                ip link add eth0 type veth peer name other
                ip addr add 10.0.0.11/24 dev eth0
                ip link set eth0 up
                ip route add 10.9.0.0/16 via 10.0.0.99
                cd %s
                sh all; sh all
                ip route show proto 107; echo; ip route show 10.9.0.0/16
                sh fewer
                echo; ip route show proto 107
                echo; iptables -S FORWARD; iptables -t nat -S POSTROUTING
                """.formatted(folder));
        assertEquals("""
                10.244.12.0/24 via 10.0.0.12 dev eth0 linkdown
                10.244.13.0/24 via 10.0.0.13 dev eth0 linkdown
                10.244.21.0/24 via 10.0.0.21 dev eth0 linkdown

                10.9.0.0/16 via 10.0.0.99 dev eth0 linkdown

                10.244.12.0/24 via 10.0.0.12 dev eth0 linkdown
                10.244.13.0/24 via 10.0.0.13 dev eth0 linkdown

                -P FORWARD ACCEPT
                -A FORWARD -s 10.244.0.0/16 -m comment --comment kha -j ACCEPT
                -A FORWARD -d 10.244.0.0/16 -m comment --comment kha -j ACCEPT
                -P POSTROUTING ACCEPT
                -A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -m comment --comment kha -j MASQUERADE
                """, output.replaceAll(" +\n", "\n"));
    }

    @Test
    void withoutTheBridgesConfigurationItsAddressesTellTheHostsOwnSubnets() throws IOException {
        Tool.of("ip");
        Tool.of("ip6tables");
        Files.writeString(folder.resolve("routes"), ofFirstMaster(bothFamilies()));
        var output = new Namespace().run(folder, """
                mount -t tmpfs none /run
                ip link add eth0 type veth peer name other
                ip link set other up; ip link set eth0 up
                ip addr add 10.0.0.11/24 dev eth0
                ip addr add 10.0.0.2/24 dev eth0
                ip addr add fd00::11/64 dev eth0 nodad
                cd %s
                rm bridge
                sh routes
                for family in -4 -6; do ip $family route show proto 107 | cut -d' ' -f1-3; done
                """.formatted(folder));
        assertEquals("10.244.21.0/24 via 10.0.0.21\nfd00:10:244:21::/64 via fd00::21\n", output);
    }

    @Test
    void aRouteOfOneFamilyThatFailsKeepsNoneOfTheOtherOut() throws IOException {
        Tool.of("ip");
        Tool.of("ip6tables");
        Files.writeString(folder.resolve("routes"), ofFirstMaster(bothFamilies()));
        var output = new Namespace().run(folder, """
                mount -t tmpfs none /run
                ip link add eth0 type veth peer name other
                ip link set other up; ip link set eth0 up
                ip addr add fd00::11/64 dev eth0 nodad
                cd %s
                sh routes 2>errors || echo failed
                ip -6 route show proto 107 | cut -d' ' -f1-3
                ip addr add 10.0.0.11/24 dev eth0
                sh routes
                ip -4 route show proto 107 | cut -d' ' -f1-3
                ip6tables -t nat -S POSTROUTING
                """.formatted(folder));
        assertEquals("""
                failed
                fd00:10:244:21::/64 via fd00::21
                10.244.21.0/24 via 10.0.0.21
                -P POSTROUTING ACCEPT
                -A POSTROUTING -s fd00:10:244::/56 ! -d fd00:10:244::/56 -m comment --comment kha -j MASQUERADE
                """, output);
    }

    @Test
    void aConnectionToTheApiThatBeginsBeforeKubeProxyHasItsRulesGetsAnAnswer() throws IOException {
        Tool.of("ip");
        Tool.of("ip6tables");
        Files.writeString(folder.resolve("routes"), ofFirstMaster(bothFamilies()));
        // Nothing listens at the apiserver's port, so the host answers with a refusal.
        var output = new Namespace().run(folder, """
                mount -t tmpfs none /run
                ip link add eth0 type veth peer name other
                ip link set other up; ip link set eth0 up
                ip addr add 10.0.0.11/24 dev eth0
                ip addr add fd00::11/64 dev eth0 nodad
                ip route add default via 10.0.0.1
                echo 1 >/proc/sys/net/ipv4/ip_forward
                ip netns add pod
                ip link add cni0 type veth peer name eth0 netns pod
                ip addr add 10.244.11.1/24 dev cni0; ip link set cni0 up
                ip -n pod addr add 10.244.11.2/24 dev eth0; ip -n pod link set eth0 up
                ip -n pod route add default via 10.244.11.1
                cd %s
                iptables -t mangle -A FORWARD -p tcp
                sh routes
                LC_ALL=C ip netns exec pod timeout 20 bash -c ': </dev/tcp/10.96.0.1/443' 2>said &
                while kill -0 $! && [[ $(iptables -t mangle -v -S FORWARD 1) = *'-c 0 0'* ]]; do sleep 0.05; done
                iptables -t nat -A PREROUTING -p tcp -d 10.96.0.1 -j DNAT --to-destination 10.0.0.11:6443
                wait
                head -n 1 said
                """.formatted(folder));
        assertEquals("bash: connect: Connection refused\n", output);
    }

    @Test
    void theUnitBringsBackRoutesAndRules() throws IOException {
        Tool.of("ip");
        Tool.of("iptables");
        var cluster = Samples.cluster("1.36.2").with(c -> c.network(Cni.bridge("10.244.0.0/16")));
        var program = folder.resolve("routes");
        Files.writeString(
                program,
                ofFirstMaster(Map.of(
                        IpFamily.of(cluster).getFirst(),
                        PodSubnets.assign(cluster, IpFamily.of(cluster).getFirst(), Map.of()))));
        var command = PodRoutes.unit()
                .replaceFirst("(?s).*ExecStart=([^\n]*).*", "$1")
                .replace(PodRoutes.SCRIPT, program.toString());

        // The stand-in for sleep tells of each round's end, and waits for the word to go on.
        var output = new Namespace().run(folder, """
                mount -t tmpfs none /run
                cd %s
                mkfifo ended go
                printf '#!/bin/sh\\necho >ended; cat go\\n' >sleep
                chmod +x sleep routes
                count() { read -r <ended; echo "$(ip route show proto 107 | wc -l) routes, $(iptables -S | grep -c kha) rules"; }
                ip link add eth0 type veth peer name other
                ip addr add 10.0.0.11/24 dev eth0
                ip link set eth0 up
                PATH=$PWD:$PATH %s 2>errors &
                count
                ip addr flush eth0; : >go
                count
                ip addr add 10.0.0.11/24 dev eth0; iptables -F; : >go
                count
                """.formatted(folder, command));

        assertEquals("3 routes, 2 rules\n0 routes, 2 rules\n3 routes, 2 rules\n", output);
    }

    private static Map<IpFamily, Map<Host, String>> bothFamilies() {
        var dual = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112")
                .address("m1", "fd00::11")
                .address("w1", "fd00::21");
        var cluster = Samples.cluster("1.36.2")
                .with(c -> c.masters(Samples.M1)
                        .network(Cni.bridge("10.244.0.0/16"))
                        .dualStack(dual));
        var shares = new LinkedHashMap<IpFamily, Map<Host, String>>();
        IpFamily.of(cluster).forEach(family -> shares.put(family, PodSubnets.assign(cluster, family, Map.of())));
        return shares;
    }

    /** The program as on m1, whose bridge has its configuration in the test's folder. */
    private String ofFirstMaster(Map<IpFamily, Map<Host, String>> shares) throws IOException {
        var own = shares.values().stream().map(all -> all.get(Samples.M1)).toList();
        var bridge = Files.writeString(folder.resolve("bridge"), BridgeCni.conflist(own, Optional.empty()));
        return PodRoutes.script(shares).replace(BridgeCni.PATH, bridge.toString());
    }
}
