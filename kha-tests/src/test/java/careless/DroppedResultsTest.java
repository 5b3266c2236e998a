package careless;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.ssh.Ssh;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A program cannot drop a host key or a deadline. The test is outside {@code io.kha}, whose own calls are not checked. */
@SuppressWarnings("CheckReturnValue")
class DroppedResultsTest {
    private static final String FINGERPRINT = "SHA256:" + "A".repeat(43);

    private static void refused(String method, Executable call) {
        var said = assertThrows(IllegalStateException.class, call).getMessage();
        assertTrue(said.startsWith("the result of " + method + " at DroppedResultsTest.java:"), said);
    }

    @Test
    void aDroppedHostKeyIsRefused() {
        try (var ssh = Ssh.as("ops").pin(FINGERPRINT)) {
            refused("Ssh.pin", () -> ssh.pin(FINGERPRINT));
            refused("Ssh.pin", () -> ssh.pin("10.0.0.1", FINGERPRINT));
            refused("Ssh.knownHosts", () -> ssh.knownHosts(Path.of("known_hosts")));
        }
    }

    @Test
    void aDroppedDeadlineIsRefused() {
        var token = Cancellation.create();
        refused("Cancellation.orAfter", () -> token.orAfter(Duration.ZERO));
        assertTrue(token.orAfter(Duration.ZERO).isCancelled());
    }
}
