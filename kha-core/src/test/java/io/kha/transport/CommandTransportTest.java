package io.kha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.transport.TransportException.Kind;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that are shell scripts, and get the command as their arguments. */
@Timeout(60)
class CommandTransportTest {
    private final Host host = Host.of("here", "127.0.0.1");

    @TempDir
    Path folder;

    private CommandTransport client(String script) {
        return CommandTransport.ofArguments(_ -> List.of("sh", "-c", script, folder + "/file"));
    }

    private static void fails(Kind kind, String words, Executable call) {
        var e = assertThrows(TransportException.class, call);
        assertEquals(kind, e.kind(), e::getMessage);
        assertTrue(e.getMessage().contains(words), e::getMessage);
    }

    private void refused(Kind kind, String words, Transport transport) {
        fails(kind, words, () -> transport.connect(host).close());
    }

    @Test
    void aClientsFailuresHaveKinds() {
        var denied = client("echo access denied >&2; exit 1");
        refused(Kind.UNREACHABLE, "here: sh started no command on the host: access denied", denied);
        refused(Kind.AUTHENTICATION, "access denied", denied.failure("denied", Kind.AUTHENTICATION));
        refused(Kind.REFUSED, "installed", CommandTransport.ofLine(_ -> List.of(folder + "/none")));
        refused(Kind.PROTOCOL, "standard input", client("exec \"$@\" </dev/null"));
    }

    @Test
    void aSilentClientIsEnded() throws Exception {
        var silent = client("echo $$ >\"$0\"; echo log in first >&2; exec sleep 50");
        refused(Kind.UNREACHABLE, "within 1 s: log in first", silent.connectTimeout(Duration.ofSeconds(1)));
        var process = ProcessHandle.of(
                Long.parseLong(Files.readString(folder.resolve("file")).strip()));
        if (process.isPresent()) {
            process.get().onExit().get(10, TimeUnit.SECONDS);
        }
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> client("exec sleep 50").connect(host));
    }

    @Test
    void aHostThatGoesAwayIsNotBlamedOnSudo() throws Exception {
        var script = Files.writeString(folder.resolve("file"), "exec \"$@\"");
        try (var connection = client(". \"$0\"").connect(host)) {
            Executable batch = () -> connection.execute(Batch.reading(List.of()), Watch.NONE);
            Files.writeString(script, "echo No route to host >&2; exit 255");
            fails(Kind.UNREACHABLE, "No route to host", batch);
            Files.writeString(script, "\"$@\" </dev/null; exit 255");
            fails(Kind.UNREACHABLE, "the connection broke", batch);
            Files.writeString(script, "\"$@\" </dev/null; echo sudo: a password is required >&2; exit 1");
            fails(Kind.REFUSED, "NOPASSWD", batch);
        }
    }

    /** The second client leaves its command running when it is killed, as docker exec does. */
    @ParameterizedTest
    @ValueSource(strings = {"exec \"$@\"", "\"$@\"; exit"})
    void aTunnelHasNoBanner_andEndsWithItsConnection(String script) throws Exception {
        for (int i = 0; i < 30; i++) { // the end may come while the host still starts its processes
            closedAtOnce(script);
        }
    }

    private void closedAtOnce(String script) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName(host.address()));
                var connection = client("printf Welcome; " + script).connect(host);
                var tunnel = connection.tunnel(host.address(), server.getLocalPort());
                var peer = server.accept()) {
            peer.setSoTimeout(10_000);
            peer.getOutputStream().write(7);
            assertEquals(7, tunnel.in().read());
            connection.close();
            assertEquals(-1, peer.getInputStream().read());
            fails(Kind.UNREACHABLE, "closed", () -> connection.tunnel(host.address(), server.getLocalPort()));
        }
    }

    @Test
    @SuppressWarnings("NullAway") // a user's mistake
    void withoutAClientNothingRuns() {
        for (var given : Arrays.<List<String>>asList(List.of(), null, Arrays.asList("false", null))) {
            refused(Kind.REFUSED, "returned no usable command", CommandTransport.ofLine(_ -> given));
            refused(Kind.REFUSED, "returned no usable command", CommandTransport.ofArguments(_ -> given));
        }
    }
}
