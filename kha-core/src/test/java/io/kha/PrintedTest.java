package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.Plans;
import io.kha.internal.document.Reports;
import io.kha.internal.step.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What JShell prints of the results of kha's calls. */
class PrintedTest {
    private static final PlannedStep STEP = new PlannedStep(
            "host/swap", "swap is off", "m1", "swap is on", List.of(), false, List.of("swapoff -a"), "", List.of());
    private static final Plan PLAN = Plans.of(
            Definition.parse(
                    "{name: one, kubernetes: 1.36.2, programs: present, masters: [10.0.0.1], network: {bridge: 10.244.0.0/16}}"),
            List.of(STEP),
            List.of(),
            0,
            List.of());

    @Test
    void outcomes() {
        var failure = Diagnostic.error("m1", "", "free some memory")
                .withFailure("host/swap", "swapoff -a", 1, "out of memory\n");

        assertEquals("applied: 30 changes", new Outcome.Applied(30, 29).toString());
        assertEquals("applied: no changes", new Outcome.Applied(0, 0).toString());
        assertEquals(
                "cancelled after 2 changes, 1 remains",
                new Outcome.Cancelled(ErrorCode.CANCELLED, 2, PLAN, List.of(), List.of()).toString());
        assertEquals("""
                host/swap failed on m1: swapoff -a (exit status 1)
                    out of memory
                  what to do: free some memory
                  1 change was made, 1 remains""", new Outcome.Failed(List.of(failure), 1, PLAN, List.of(), List.of()).toString());
        assertEquals(failure.message(), failure.toString());
    }

    @Test
    void theStatusOfATimeoutIsExplained() {
        assertEquals(
                """
                nodes/ready failed on m1: wait (exit status 137: timed out or killed)
                  what to do: look""",
                Diagnostic.error("m1", "", "look")
                        .withFailure("nodes/ready", "wait", 137, "")
                        .message());
    }

    @Test
    void stepsAndReports() {
        var finding = Diagnostic.finding(Diagnostic.Severity.WARNING, "dns", "", "one pod", "add a node");

        assertEquals("[host/swap on m1: swap is on]", PLAN.steps().toString());
        assertEquals(
                "healthy: 1 check, 1 finding\n  WARNING dns: one pod: add a node",
                Reports.of(List.of("dns"), List.of(new Finding(finding))).toString());
    }
}
