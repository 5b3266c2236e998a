package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of a deep verification's pods, in two networks with a cable between them. */
class VerifyPodRunTest {
    /** Knows the address of the name "service", and answers all else with the flags in the argument. */
    private static final String DNS = """
            use IO::Socket::INET;
            my $socket = IO::Socket::INET->new(LocalPort => 53, Proto => 'udp') or die;
            while ($socket->recv(my $asked, 512)) {
              my ($id, $question) = $asked =~ /^(..).{10}(.*?\\0....)/s;
              my $known = $question =~ /^\\x07service\\0/;
              my $address = $known && $question =~ /\\0\\x01\\0\\x01\\z/ ? pack('n3 N n C4', 0xc00c, 1, 1, 5, 4, 10, 9, 0, 2) : '';
              $socket->send($id . pack('n5', $known ? 0x8180 : hex $ARGV[0], 1, $address ? 1 : 0, 0, 0) . $question . $address);
            }
            """;

    @TempDir
    Path folder;

    /** What the pod's log begins with, and then the sorted lines of its probes. */
    private List<String> probe(String flags, String fault, String services) throws IOException {
        List.of("ip", "perl", "systemd-socket-activate").forEach(Tool::of);
        Files.writeString(folder.resolve("pod"), ScriptText.of("verify-pod"));
        Files.writeString(folder.resolve("dns"), DNS);
        return new Namespace()
                .run(folder, """
                        cd %s
                        mount -t tmpfs none /run
                        mount -t tmpfs none /etc
                        echo 'nameserver 10.9.0.2' >/etc/resolv.conf
                        ip netns add 1
                        ip netns add 2
                        ip -n 1 link add eth0 type veth peer name eth0 netns 2
                        for pod in 1 2; do
                          ip -n $pod addr add 10.9.0.$pod/24 dev eth0
                          ip -n $pod link set eth0 up
                        done
                        ip netns exec 2 bash pod serve >log 2>&1 &
                        ip netns exec 2 perl dns %s &
                        until grep -qs Listening log && ip netns exec 2 grep -q ':0035 ' /proc/net/udp; do sleep 0.05; done
                        %s
                        head -n 1 log
                        ip netns exec 1 bash pod probe 1 10.9.0.2 %s service | LC_ALL=C sort
                        """.formatted(folder, flags, fault, services))
                .lines()
                .toList();
    }

    @Test
    void anUpstreamThatRefusesIsOneThatAnswers() throws IOException {
        assertEquals(
                List.of(
                        "signal ok",
                        "mtu 1500",
                        "name ok",
                        "peer 10.9.0.2 ok",
                        "service 10.9.0.2 ok",
                        "signal ok",
                        "upstream ok"),
                probe("8105", "", "10.9.0.2"));
    }

    /** The first pod announces and takes 1500 bytes, and the second believes in them too, but its interface takes less. */
    @Tag("slow")
    @Test
    void largePacketsThatAreLost_aDeadService_andNoUpstream() throws IOException {
        var fault = "ip -n 2 link set eth0 mtu 1480; ip -n 2 route change 10.9.0.0/24 dev eth0 advmss 1460";
        assertEquals(
                List.of(
                        "signal ok",
                        "mtu 1500",
                        "name silent",
                        "peer 10.9.0.2 small",
                        "service 10.9.0.3 silent",
                        "signal ok",
                        "upstream silent"),
                probe("8102", fault, "10.9.0.3"));
    }

    /** The peer answers one small message and then none of any size, so its MTU is not to blame. */
    @Tag("slow")
    @Test
    void anOverloadedPeerIsSilent() throws IOException {
        var peer = """
                ip -n 1 link set lo up
                ip -n 1 addr add 10.9.0.2 dev lo
                ip netns exec 1 perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9);
                  $c = $s->accept; $c->read($byte, 1); $c->send($byte); sleep' >/dev/null &
                until ip netns exec 1 grep -q ':1F90 ' /proc/net/tcp; do sleep 0.05; done
                """;
        var found = probe("8105", peer, "10.9.0.3");
        assertTrue(found.contains("peer 10.9.0.2 silent"), found::toString);
    }

    /** As when the Service chooses the asking pod itself, to which kube-router sends nothing back by default. */
    @Tag("slow")
    @Test
    void aServiceAnswersThoughThreeOfFourConnectionsAreLost() throws IOException {
        var service = """
                ip -n 1 link set lo up
                ip netns exec 1 perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9);
                  @c = map { scalar $s->accept } 1..4; $c[3]->read($byte, 1); $c[3]->send($byte); sleep' >/dev/null &
                until ip netns exec 1 grep -q ':1F90 ' /proc/net/tcp; do sleep 0.05; done
                """;
        var found = probe("8105", service, "10.9.0.1");
        assertTrue(found.contains("service 10.9.0.1 ok"), found::toString);
    }

    @Test
    void theKubeletLeavesTheScriptAsItIs() {
        var script = ScriptText.of("verify-pod");
        List.of("$$", "$(PATH)", "$(LC_ALL)").forEach(expanded -> assertFalse(script.contains(expanded), expanded));
    }
}
