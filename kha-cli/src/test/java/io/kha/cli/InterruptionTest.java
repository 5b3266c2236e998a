package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Hosts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.io.BufferedReader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command in a JVM of its own, which begins to shut down as it does for Ctrl-C. */
@Tag("slow")
class InterruptionTest {
    @Test
    void aDeepVerificationDeletesItsObjectsFirst(@TempDir Path folder) throws Exception {
        var file = Files.writeString(
                folder.resolve("cluster.yaml"),
                "{name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}");
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Stopped.class.getName(), file.toString())
                .redirectErrorStream(true)
                .start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(130, process.waitFor(), said);
        assertTrue(said.matches("(?s).*Stopping.*DELETE \\S+/services/.*DELETE \\S+/pods/.*"), said);
    }

    /** Stops when the first pod is created, and prints the operations. */
    static final class Stopped {
        private Stopped() {}

        public static void main(String[] args) {
            var fleet = SimulatedFleet.of(Hosts.range("10.0.0.11", 1));
            var in = new BufferedReader(new StringReader(""));
            var terminal = new Terminal(
                    in, System.in, System.out, System.err, Window.NONE, Map.of(), (_, _) -> fleet, fleet.clock());
            Main.run(terminal, "apply", "--yes", "-f", args[0]);
            fleet.failAt(
                    point -> {
                        var what = point.op() == null ? "" : point.op().describe();
                        System.out.println(what);
                        if (what.endsWith("/pods")) {
                            new Thread(() -> System.exit(130)).start();
                            while (!Thread.currentThread().isInterrupted()) {
                                LockSupport.park();
                            }
                        }
                        return false;
                    },
                    Fault.silence());
            Main.run(terminal, "verify", "--deep", "-f", args[0]);
        }
    }
}
