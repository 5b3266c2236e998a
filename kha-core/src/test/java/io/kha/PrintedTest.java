package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.Plans;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What JShell prints of the results of kha's calls. */
class PrintedTest {
    private static final PlannedStep STEP = new PlannedStep(
            "host/swap", "swap is off", "m1", "swap is on", List.of(), false, List.of("swapoff -a"), "");
    private static final Plan PLAN = Plans.of(
            Definition.parse(
                    "{name: one, kubernetes: 1.36.2, programs: present, masters: [10.0.0.1], network: {bridge: 10.244.0.0/16}}"),
            List.of(STEP),
            List.of(),
            0,
            List.of());

    @Test
    void outcomes() {
        var failure = new Failure("m1", "host/swap", "swapoff -a", 1, "out of memory\n", "free some memory");

        assertEquals("applied: 30 changes", new Outcome.Applied(30, 29).toString());
        assertEquals("applied: no changes", new Outcome.Applied(0, 0).toString());
        assertEquals("cancelled after 2 changes, 1 remains", new Outcome.Cancelled(2, PLAN).toString());
        assertEquals("""
                host/swap failed on m1: swapoff -a (exit status 1)
                    out of memory
                  what to do: free some memory
                  1 change was made, 1 remains""", new Outcome.Failed(failure, 1, PLAN).toString());
        assertEquals(failure.message(), failure.toString());
    }

    @Test
    void theStatusOfATimeoutIsExplained() {
        assertEquals("""
                nodes/ready failed on m1: wait (exit status 137: timed out or killed)
                  what to do: look""", new Failure("m1", "nodes/ready", "wait", 137, "", "look").message());
    }

    @Test
    void stepsAndReports() {
        var finding = new Finding(Finding.Severity.WARNING, "dns", "", "one pod", "add a node");

        assertEquals("[host/swap on m1: swap is on]", PLAN.steps().toString());
        assertEquals(
                "healthy: 1 check, 1 finding\n  WARNING dns: one pod: add a node",
                new Report(List.of("dns"), List.of(finding)).toString());
    }
}
