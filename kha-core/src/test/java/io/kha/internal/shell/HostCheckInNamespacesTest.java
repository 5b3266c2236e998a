package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.fixtures.Needs;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.recipe.diagnosis.Link;
import io.kha.internal.recipe.diagnosis.Probe;
import io.kha.transport.Connection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check's real scripts, between network namespaces on one bridge. The hosts m1 and w1 have only perl, m2 and w2 only python. */
@Tag("slow")
class HostCheckInNamespacesTest {
    private static final List<String> HOSTS = List.of("m1", "m2", "w1", "w2");

    /** Each host's folder has its /run, and stand-ins for programs. A file there says that firewalld runs. */
    private static final String NETWORK = """
            ip netns add $p-hub
            ip -n $p-hub link add bridge0 up type bridge mcast_snooping 0
            n=0
            for h in m1 m2 w1 w2; do
                n=$((n + 1))
                ip netns add $p-$h
                ip -n $p-hub link add $h up master bridge0 type veth peer name eth0 netns $p-$h
                ip -n $p-$h address add 192.0.2.$n/24 dev eth0
                ip -n $p-$h address add 2001:db8::$n/64 dev eth0 nodad
                ip -n $p-$h link set eth0 up
                ip -n $p-$h link set lo up
                mkdir -p $h/run $h/bin
                cat >$h/bin/systemctl <<END
            #!/bin/sh
            state=inactive; [ ! -e $PWD/$h/firewalld ] || state=active
            printf 'LoadState=loaded\\nUnitFileState=enabled\\nActiveState=%s\\nMainPID=0\\nNeedDaemonReload=no\\n' \\$state
            END
                chmod +x $h/bin/systemctl
            done
            for lacks in m1/bin/python3 w1/bin/python3 m2/bin/perl w2/bin/perl; do cp /bin/false $lacks; done
            mkdir disk
            """;

    private final String prefix = "kha-" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    private Path folder;

    @BeforeEach
    void connect() throws Exception {
        Needs.root();
        Stream.of("ip", "iptables", "perl", "python3").forEach(Needs::program);
        sh(NETWORK);
    }

    @AfterEach
    void disconnect() throws Exception {
        sh(
                "for h in hub m1 m2 w1 w2; do [ ! -e /run/netns/$p-$h ] || { ip netns pids $p-$h | xargs -r kill; ip netns delete $p-$h; }; done");
    }

    @Test
    @TakesTurns
    void goodHostsPassAndKeepNothing() throws Exception {
        assertEquals(List.of(), check(cluster()));
        assertEquals(List.of(), check(cluster().with(c -> c.network(Cni.manifest("10.244.0.0/16", """
                {apiVersion: operator.tigera.io/v1,
                kind: Installation, metadata: {name: default}}
                """)))));
        nothingIsLeft();
    }

    @Test
    void portsInUsePass() throws Exception {
        sh("""
                for h in m1 m2; do
                    on $h perl -MIO::Socket::INET -e '
                        my @held = map { IO::Socket::INET->new(@$_) or die $! } [LocalPort => 2379, Listen => 9], [LocalPort => 8472, Proto => "udp"];
                        exit if fork; close STDOUT; close STDERR; sleep 600'
                done
                """);
        assertEquals(List.of(), check(cluster()));
    }

    @Test
    void aClosedUdpPortNoVrrpAndASmallMtuAreNamed() throws Exception {
        sh("""
                on w1 iptables -A INPUT -p udp --dport 8472 -j DROP
                on m2 iptables -A INPUT -p 112 -j DROP
                ip -n $p-hub link set w2 mtu 1400
                """);
        var lost = "ERROR w2: packets of 1500 bytes, the sender's MTU, do not get from ";
        assertEquals(
                List.of(
                        "ERROR m2: packets for IP protocol 112 (VRRP) do not get from m1 to m2; the VIP's keepalived needs them",
                        "ERROR w1: packets for UDP port 8472 do not get from m1, m2, w2 to w1; flannel's VXLAN needs them",
                        lost + "m1, m2, w1 to w2 over IPv6; the largest that arrived had 1400",
                        lost + "m1, m2, w1 to w2; the largest that arrived had 1400",
                        lost + "w2 to m1, m2, w1 over IPv6; the largest that arrived had 1400",
                        lost + "w2 to m1, m2, w1; the largest that arrived had 1400"),
                check(cluster()));
        nothingIsLeft();
    }

    @Test
    void aFirewallsRefusalIsNoOpenPortAndNeitherIsOneWithoutAnswers() throws Exception {
        sh("""
                on m1 iptables -A INPUT -p tcp --dport 2380 -j REJECT --reject-with tcp-reset
                on m2 iptables -A INPUT -p tcp --dport 6443 -s 192.0.2.3 -j REJECT
                on m2 iptables -A OUTPUT -p tcp --sport 8443 -d 192.0.2.4 -j DROP
                on w2 ip6tables -A INPUT -p udp -s 2001:db8::1 -j DROP
                on w2 iptables -A INPUT -p udp --dport 5000 -j DROP
                """);
        assertEquals(
                List.of(
                        "ERROR m1: packets for TCP port 2380 do not get from m2, w1 to m1; etcd needs them",
                        "ERROR m2: TCP port 8443 gives no answers to packets that get from w2 to m2; the VIP's load balancer needs them",
                        "ERROR m2: packets for TCP port 6443 do not get from w1 to m2; the apiserver needs them",
                        "ERROR w2: packets for UDP port 8472 do not get from m1 to w2 over IPv6; flannel's VXLAN needs them",
                        "WARNING w2: packets for UDP port 5000 do not get from m1, m2 to w2; a workload needs them"),
                check(cluster().with(c -> c.system(s -> s.ports("443/tcp", "5000-5009/udp")))));
    }

    @Test
    void portsOfSystemAreFollowedUpToANodeOrUfw() throws Exception {
        sh("""
                mkdir -p w1/etc/kubernetes w2/etc/ufw
                touch w1/etc/kubernetes/kubelet.conf
                echo ENABLED=yes >w2/etc/ufw/ufw.conf
                on w1 iptables -t nat -A PREROUTING -p udp --dport 5000 -j DNAT --to-destination 192.0.2.3:53
                on w1 iptables -A INPUT -p tcp --dport 443 -j REJECT
                on w2 iptables -A INPUT -p tcp -m multiport --dports 443,10250 -j DROP
                on w2 iptables -A INPUT -p udp --dport 5000 -j DROP
                on m1 iptables -A OUTPUT -p udp -d 192.0.2.3 --dport 5000 -j DROP
                """);
        assertEquals(
                List.of(
                        "ERROR w2: packets for TCP port 10250 do not get from m1, m2, w1 to w2; the kubelet needs them",
                        "WARNING w1: packets for UDP port 5000 do not get from m1 to w1; a workload needs them"),
                check(cluster().with(c -> c.system(s -> s.ports("443/tcp", "5000/udp")))));
    }

    @Test
    void aFirewallThatKhaOpensIsNoFaultButOneBeforeItIs() throws Exception {
        sh("""
                for h in m1 m2; do
                    touch $h/firewalld
                    on $h iptables -A INPUT -j REJECT --reject-with icmp-host-prohibited
                    on $h ip6tables -A INPUT -p udp -j REJECT
                done
                on w1 iptables -A OUTPUT -p udp -d 192.0.2.0/30 -j DROP
                """);
        assertEquals(
                List.of(
                        "ERROR w1: packets for UDP port 8472 do not get from w1 to m1, m2; flannel's VXLAN needs them",
                        "WARNING : connectivity was tested only up to the firewall of m1, m2, which kha has yet to open"),
                check(cluster()));
    }

    @Test
    void aHostWithoutPerlAndPythonIsNamedAndSoIsAnotherMtu() throws Exception {
        sh("cp /bin/false w1/bin/perl; ip -n $p-w2 link set eth0 mtu 1333");
        assertEquals(
                List.of(
                        "ERROR w1: the ports and the MTU of this host cannot be tested: this host has neither perl nor python3, and needs one of them for this",
                        "WARNING w2: packets of 1500 bytes, the sender's MTU, do not get from m1, m2 to w2 over IPv6, where the MTU is 1333, so large UDP packets are lost",
                        "WARNING w2: packets of 1500 bytes, the sender's MTU, do not get from m1, m2 to w2, where the MTU is 1333, so large UDP packets are lost"),
                check(cluster()));
    }

    @Test
    void aListenerThatNobodyAsksEndsByItself() throws Exception {
        var cluster = cluster();
        var links = Link.among(cluster.masters(), cluster, NeededTraffic.of(cluster));
        for (var host : cluster.masters()) {
            var its = links.stream().filter(link -> link.to().equals(host)).toList();
            var listen = Words.quote(
                    new Probe(1).listen(its, Duration.ofSeconds(10), _ -> false).argv());
            sh(Words.quote(login(host)) + " " + Words.quote(List.of(listen)));
            assertFalse(sh("ip netns pids $p-" + host.name()).isEmpty());
        }
        nothingIsLeft();
    }

    private Cluster cluster() {
        var hosts = new ArrayList<Host>();
        var dual = DualStack.of("fd00:10::/56", "fd00:20::/112");
        for (var name : HOSTS) {
            hosts.add(Host.of(name, "192.0.2." + (hosts.size() + 1)));
            dual = dual.address(name, "2001:db8::" + hosts.size());
        }
        return Cluster.builder("one")
                .kubernetes("1.36.2")
                .masters(hosts.subList(0, 2))
                .workers(hosts.subList(2, 4))
                .etcd(Etcd.external().members(hosts.subList(0, 3)).dataDir("/mnt/etcd"))
                .endpoint(Endpoint.vip("192.0.2.80"))
                .network(Cni.flannel("10.244.0.0/16"))
                .dualStack(dual)
                .build();
    }

    /** The findings, except that this machine's disk is slow. */
    private List<String> check(Cluster cluster) {
        try (var kha = Kha.over(this::connection)) {
            return kha.checkHosts(cluster).findings().stream()
                    .filter(found -> !found.what().startsWith("an fsync"))
                    .map(HostCheckInNamespacesTest::line)
                    .sorted()
                    .toList();
        }
    }

    private static String line(Diagnostic found) {
        return found.severity() + " " + found.host() + ": " + found.what();
    }

    private Connection connection(Host host) {
        return new ShellConnection(new LocalShell(host.name(), login(host)), Elevation.SUDO);
    }

    /** The mounts are in the namespace that {@code ip netns exec} makes for each command. */
    private List<String> login(Host host) {
        return List.of(
                "ip",
                "netns",
                "exec",
                prefix + "-" + host.name(),
                "sh",
                "-c",
                "mount -n --bind \"$0/bin\" /usr/local/sbin && mount -n --bind \"$0/run\" /run"
                        + " && { [ ! -d \"$0/etc\" ] || mount -n -t overlay -o \"lowerdir=$0/etc:/etc\" etc /etc; }"
                        + " && mount -n --bind \"$0/../disk\" /mnt && PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin exec sh -c \"$1\"",
                folder.resolve(host.name()).toString());
    }

    /** Scripts clean up just after their answer. The wait is shorter than the life of a check's listener, so a forgotten one shows. */
    private void nothingIsLeft() throws Exception {
        assertEquals("", sh("""
                left() { for h in m1 m2 w1 w2; do ip netns pids $p-$h; done; find disk */run -mindepth 1; }
                while [ -n "$(left)" ] && [ $SECONDS -lt 20 ]; do sleep 0.1; done
                left
                """));
    }

    private String sh(String script) throws IOException, InterruptedException {
        var start = "PATH=/usr/sbin:/sbin:$PATH p=" + prefix + "; on() { h=$1; shift; ip netns exec $p-$h \"$@\"; }\n";
        var process = new ProcessBuilder("bash", "-ec", start + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        return out;
    }
}
