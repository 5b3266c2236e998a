package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.fixtures.Needs;
import io.kha.transport.Batch;
import io.kha.transport.CommandTransport;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.Lease;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host is this machine with a {@code /var} of the test's own. */
@Tag("slow")
class TransportKitTest {
    private final Host host = Host.of("here", "127.0.0.1");

    @TempDir
    Path folder;

    @BeforeEach
    void prepare() throws IOException {
        Needs.root();
        Files.createDirectory(folder.resolve("lib"));
        Files.createDirectory(folder.resolve("tmp"));
    }

    private Transport after(String command) {
        var script = "mount --bind \"$0\" /var && " + command + " && exec \"$@\"";
        return CommandTransport.ofArguments(_ -> List.of("unshare", "-m", "bash", "-c", script, folder.toString()));
    }

    private List<String> left() throws IOException {
        try (var files = Files.walk(folder)) {
            return files.skip(1)
                    .map(file -> folder.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private void fails(String message, Transport transport) throws IOException {
        var e = assertThrows(AssertionError.class, () -> TransportKit.verify(transport, host));
        assertTrue(e.getMessage().startsWith(message), e::getMessage);
        assertEquals(List.of(), List.of(e.getSuppressed()));
        assertEquals(List.of("lib", "tmp"), left());
    }

    @Test
    void aHostWithoutPerlPasses_andKeepsItsState() throws Exception {
        Needs.program("python3");
        var transport = after("mount --bind /bin/false " + Needs.program("perl"));
        try (var connection = transport.connect(host)) {
            connection.lease("earlier", false).close();
        }
        var before = left();
        TransportKit.verify(transport, host);
        assertEquals(before, left());
    }

    @Test
    void aTransportThatChangesAByteFails() throws Exception {
        fails("files on here", after("exec < <(stdbuf -o0 tr '\\377' x 2>&-)"));
    }

    private Transport alwaysBreaking() {
        return h -> new ForwardingConnection(after("true").connect(h)) {
            @Override
            public Lease lease(String holder, boolean breaking) throws InterruptedException {
                return super.lease(holder, true);
            }
        };
    }

    @Test
    void aTransportThatIgnoresTheLockFails() throws Exception {
        fails("lock on here: a second writer was not refused", alwaysBreaking());
    }

    @Test
    void aTransportThatDropsTheWatchFails() throws Exception {
        fails("operations on here", h -> new ForwardingConnection(after("true").connect(h)) {
            @Override
            public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                return super.execute(batch, Watch.NONE);
            }
        });
    }

    @Test
    void aRunKeepsItsLock_evenFromABrokenTransport() throws Exception {
        try (var connection = after("true").connect(host);
                var lease = connection.lease("a run", false)) {
            var e = assertThrows(TransportException.class, () -> TransportKit.verify(alwaysBreaking(), host));
            assertEquals(Kind.HELD, e.kind());
            assertEquals(lease.epoch() + "\n", Files.readString(folder.resolve("lib/kha/epoch")));
        }
    }
}
