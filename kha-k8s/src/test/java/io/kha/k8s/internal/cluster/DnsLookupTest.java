package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Hosts;
import io.kha.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shell of the check against a name server on loopback, with stand-ins for the programs that enter pods. */
class DnsLookupTest {
    private static final String SERVER = "127.83.0.10";
    private static final String QUESTION =
            "kh\1\0\0\1\0\0\0\0\0\0\12kubernetes\7default\3svc\7cluster\5local\0\0\1\0\1";

    @TempDir
    Path programs;

    private void standIn(String name, String shell) throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(programs.resolve(name), "#!/bin/sh\n" + shell + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void theHostAsksAndThenASecondPodIfTheFirstCannot() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        standIn("lsns", "printf '%s\\n' '1 /sbin/init' '20 /pause' '21 nginx' '22 /pause' '23 /pause'");
        standIn("nsenter", "[ \"$1\" = --net=/proc/22/ns/net ] && shift && exec \"$@\"");
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters(Hosts.range("10.0.0.1", 1))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present()));
        var argv = new ArrayList<>(DnsLookup.read(cluster).argv());
        argv.set(argv.indexOf(cluster.clusterDns()), SERVER);
        var shell = new ProcessBuilder(argv);
        shell.environment().put("PATH", programs + ":/usr/bin:/bin");
        try (var server = new DatagramSocket(new InetSocketAddress(SERVER, 53))) {
            var answering = new Thread(() -> answer(server));
            answering.start();
            var said = new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals("host 6b 68 81 00 00 01 00 01\npod 6b 68 81 00 00 01 00 01\n", said);
        }
    }

    /** Has one address for the right question, and none for any other. Ends when the socket is closed. */
    private static void answer(DatagramSocket server) {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[512], 512);
                server.receive(packet);
                var bytes = packet.getData();
                bytes[7] = (byte)
                        (QUESTION.equals(new String(bytes, 0, packet.getLength(), StandardCharsets.ISO_8859_1))
                                ? 1
                                : 0);
                bytes[2] = (byte) 0x81;
                server.send(packet);
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
