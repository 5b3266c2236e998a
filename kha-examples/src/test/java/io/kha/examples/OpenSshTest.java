package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.Host;
import io.kha.testing.TransportKit;
import io.kha.transport.CommandTransport;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example against an sshd that the client starts as its proxy, with a {@code /var} of its own. */
@Tag("slow")
class OpenSshTest {
    private final Host host = Host.of("here", "127.0.0.1");
    private Path config;

    @TempDir
    Path folder;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/sshd")), "needs OpenSSH's sshd");
        Files.createDirectories(Path.of("/run/sshd"));
        Files.createDirectory(folder.resolve("var"));
        for (var key : List.of("host", "user")) {
            var keygen = new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder + "/" + key);
            assertEquals(0, keygen.start().waitFor());
        }
        known("host.pub");
        write("sshd_config", """
                HostKey @/host
                AuthorizedKeysFile @/user.pub
                StrictModes no
                AllowTcpForwarding no
                SetEnv HOME=@
                """);
        config = write("config", """
                ProxyCommand unshare -m sh -c 'mount --bind @/var /var && exec /usr/sbin/sshd -i -f @/sshd_config'
                IdentityFile @/user
                IdentityAgent none
                UserKnownHostsFile @/known
                KexAlgorithms curve25519-sha256
                """);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace("@", folder.toString()));
    }

    private void known(String key) throws IOException {
        write("known", host.address() + " " + Files.readString(folder.resolve(key)));
    }

    private void refused(Kind kind, Transport transport) {
        var e = assertThrows(TransportException.class, () -> transport.connect(host));
        assertEquals(kind, e.kind(), e::getMessage);
    }

    @Test
    void passesTheKit_withAtMost30Lines() throws Exception {
        // tag::transportKit[]
        TransportKit.verify(OpenSsh.transport(config), host);
        // end::transportKit[]
        var lines = Files.readAllLines(Path.of("src/main/java/io/kha/examples/OpenSsh.java"));
        assertTrue(lines.size() <= 30);
    }

    @Test
    void failuresHaveKinds() throws Exception {
        refused(Kind.PROTOCOL, CommandTransport.ofLine(h -> List.of("ssh", "-F" + config, "-tt", h.address())));
        known("user.pub");
        refused(Kind.HOST_KEY, OpenSsh.transport(config));
        known("host.pub");
        Files.delete(folder.resolve("user.pub"));
        refused(Kind.AUTHENTICATION, OpenSsh.transport(config));
        Files.delete(folder.resolve("sshd_config"));
        refused(Kind.UNREACHABLE, OpenSsh.transport(config));
    }
}
