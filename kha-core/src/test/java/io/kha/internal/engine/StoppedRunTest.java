package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A script that is stopped takes its change back, and the shell around it lives to note the result. */
class StoppedRunTest {
    @Test
    void onlyTheCommandEnds() throws Exception {
        var script = "trap 'echo taken back' EXIT; echo waits; read -r";
        var run = new ProcessBuilder("sh", "-c", "(exec bash -c \"$0\"); echo \"result $?\"", script)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var said = run.inputReader(StandardCharsets.UTF_8)) {
            assertEquals("waits", said.readLine());
            var stop = "systemctl() { echo MainPID=" + run.pid() + "; }\n" + HostLogs.STOP.get(2);
            assertEquals(0, new ProcessBuilder("sh", "-c", stop).start().waitFor());
            assertTrue(run.waitFor(20, TimeUnit.SECONDS));
            assertEquals(
                    "taken back, result 143", String.join(", ", said.lines().toList()));
        } finally {
            run.getOutputStream().close();
        }
    }
}
