package io.kha.internal.recipe.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.NeededTraffic;
import io.kha.testing.Daemon;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A firewall between masters is told of in the plan. */
class ClosedPortsTest {
    @Test
    void aPlanNamesTheHostBehindAFirewall() {
        var cluster = Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://mirror.example.org/"))));
        var fleet = SimulatedFleet.of(cluster);
        fleet.program(
                "bash",
                (host, _, _) -> Program.ok(host.address().equals("10.0.0.3") ? "" : "10.0.0.3 2379\n10.0.0.3 6443\n"));
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            assertEquals(
                    List.of(
                            "ip-10-0-0-3: TCP ports 2379, 6443 of this host do not answer ip-10-0-0-1, ip-10-0-0-2, so a"
                                    + " firewall drops the packets: open these ports, and the others that kha needs, between"
                                    + " masters and etcd members"),
                    warnings(kha, cluster));
            var opened = fleet.host("ip-10-0-0-3"); // by kha, in this plan
            opened.write("/etc/systemd/system/firewalld.service", "[Service]\nExecStart=/usr/sbin/firewalld\n");
            fleet.daemon("firewalld", (_, _) -> Daemon.State.ACTIVE);
            opened.write("/usr/sbin/firewalld", "0755", "root:root", new byte[0]);
            opened.start("firewalld.service");
            assertEquals(List.of(), warnings(kha, cluster));
        }
    }

    @Test
    void theCheckOfHostsTriesEachPortThatAPlanTries() {
        var cluster = Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1", "10.0.0.2")
                        .etcd(Etcd.external("10.0.0.2", "10.0.0.3", "10.0.0.4")
                                .clientPort(3379)
                                .peerPort(3380))
                        .kubeadm(k -> k.bindPort(7443))
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.bridge("10.244.0.0/16")));
        var traffic = NeededTraffic.of(cluster);
        for (var host : cluster.hosts()) {
            var argv = ClosedPorts.read(host, cluster).orElseThrow().argv();
            for (int i = 4; i < argv.size(); i += 2) {
                var other = cluster.host(Host.of(argv.get(i)).name());
                var needs = traffic.between(host, other, IpFamily.of(cluster).getFirst());
                assertTrue(
                        needs.stream().map(Object::toString).toList().contains("TCP port " + argv.get(i + 1)),
                        argv.get(i + 1));
            }
        }
    }

    private static List<String> warnings(Kha kha, Cluster cluster) {
        return kha.plan(cluster).problems().stream()
                .map(Object::toString)
                .filter(problem -> !problem.contains("kha-k8s") && !problem.contains("no node accepts ordinary pods"))
                .toList();
    }

    @Test
    void aPortWithoutAListenerIsOpenAndOneThatSaysNothingIsNot(@TempDir Path folder) throws Exception {
        var here = InetAddress.getLoopbackAddress();
        var fillers = new ArrayList<Socket>();
        try (var listener = new ServerSocket(0, 9, here);
                var silent = new ServerSocket(0, 1, here)) {
            int none;
            try (var free = new ServerSocket(0, 1, here)) {
                none = free.getLocalPort();
            }
            fill(silent, fillers);
            var ports = new ArrayList<String>();
            for (int port : new int[] {listener.getLocalPort(), none, silent.getLocalPort()}) {
                ports.addAll(List.of("127.0.0.1", String.valueOf(port)));
            }
            var mark = folder.resolve("mark");
            assertEquals("127.0.0.1 " + silent.getLocalPort() + "\n", asked(mark, ports));
            Files.createFile(mark);
            assertEquals("", asked(mark, ports));
        } finally {
            for (var filler : fillers) {
                filler.close();
            }
        }
    }

    private static String asked(Path mark, List<String> ports) throws Exception {
        var argv = ClosedPorts.read(mark.toString(), ports).argv();
        var process = new ProcessBuilder(argv).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Until the kernel leaves connections to it without an answer. */
    private static void fill(ServerSocket silent, List<Socket> fillers) throws Exception {
        while (true) {
            var filler = new Socket();
            fillers.add(filler);
            try {
                filler.connect(silent.getLocalSocketAddress(), 300);
            } catch (SocketTimeoutException _) {
                return;
            }
        }
    }
}
