package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OrchestratorTest {

    @Test
    void aProgramOfTheFirstReleaseRuns() {
        var told = new Orchestrator().run(SimulatedFleet.of(Orchestrator.cluster()));
        assertEquals(
                new TreeSet<>(List.of(
                        "proven on m1",
                        "proven on m2",
                        "proven on m3",
                        "proven on ip-10-1-0-21",
                        "proven on ip-10-1-0-22",
                        "Applied",
                        "healthy: true",
                        "left to do: 0",
                        "kubeconfig: true",
                        "counted: true")),
                new TreeSet<>(told));
    }

    @Test
    void itsWayToHostsIsMade() {
        assertNotNull(Orchestrator.ssh(Path.of("key")));
    }
}
