package io.kha.internal.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.KhaException;
import io.kha.PlannedStep;
import io.kha.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is the same on many hosts is said once, and nothing is lost by that. */
class SimilarStepsTest {
    private static final String LONG = "  + " + "x".repeat(20_000);

    private static PlannedStep step(String host, List<String> diff) {
        return new PlannedStep("a/b", "it holds", host, "absent", List.of(), false, diff, "", List.of());
    }

    private static List<PlannedStep> named(int hosts, String common) {
        return IntStream.rangeClosed(1, hosts)
                .mapToObj(i -> step("w" + i, List.of("write /f", common, "  + name: w" + i, "  + end")))
                .toList();
    }

    private static String saved(int format, List<PlannedStep> steps) {
        return new PlanDocument(
                        format,
                        "c",
                        PlanOrigin.UNKNOWN,
                        "",
                        0,
                        false,
                        "",
                        0,
                        List.of(),
                        Map.of(),
                        List.of(),
                        0,
                        Set.of(),
                        List.of(),
                        steps)
                .write();
    }

    @Test
    void aRepeatedScriptIsCounted_andALongOneIsWrapped() {
        var name = "n".repeat(100);
        var diff = List.of("+ a", "+ a", "script give", "script give", "script keep" + (" " + name).repeat(4));
        var text = StepsText.of(
                List.of(new PlannedStep("a/b", "it holds", "m1", "absent", List.of(), false, diff, "", List.of())));
        assertEquals(
                "    + a\n    + a\n    script give  (2 times)\n    script keep " + name
                        + ("\n        " + name).repeat(3) + "\n",
                text.substring(text.indexOf("    + a")));
    }

    @Test
    void aDiffShowsOnlyTheLinesOfFurtherHostsThatDiffer() {
        var steps = new ArrayList<>(named(6, "  + same"));
        steps.add(step("w7", steps.get(5).diff()));
        steps.add(step("w8", List.of("write /g", "  + other", "  + name: w8", "  + end")));
        assertEquals("""

                ~ a/b  on w1
                  wanted: it holds; found: absent
                    write /f
                      + same
                      + name: w1
                      + end
                  the same on these hosts, except for the lines shown:
                    w2
                        + name: w2
                    w3
                        + name: w3
                    w4
                        + name: w4
                    w5
                        + name: w5
                    w6, w7
                        + name: w6

                ~ a/b  on w8
                  wanted: it holds; found: absent
                    write /g
                      + other
                      + name: w8
                      + end
                """, StepsText.of(steps));
    }

    @Test
    void aFewHostsAreShownWhole() {
        assertEquals(
                5,
                StepsText.of(named(5, "  + same"))
                        .lines()
                        .filter(line -> line.endsWith("+ same"))
                        .count());
    }

    @Test
    void aSavedPlanHasALongDiffOnce() {
        var json = saved(2, named(10, LONG));
        assertEquals(json.indexOf(LONG), json.lastIndexOf(LONG));
        assertTrue(json.contains("[ \"as on w1, except:\", \"line 3:   + name: w10\" ]"));
    }

    @Test
    void shortDiffsAndTheFirstFormatStayWhole() {
        assertFalse(saved(2, named(10, "  + same")).contains("as on"));
        var first = saved(1, named(3, LONG));
        assertFalse(first.contains("as on"));
        assertEquals(named(3, LONG), PlanDocument.read(first, Wording.JAVA).steps());
    }

    @Test
    void aSavedPlanGivesItsStepsBack() {
        var random = new Random(1);
        var lines = List.of("", "  + a", "line 1: b", "as on w0, except:", "  + \u2028");
        for (int turn = 0; turn < 50; turn++) {
            var steps = new ArrayList<PlannedStep>();
            for (int host = 0; host < 6; host++) {
                var diff = new ArrayList<>(List.of("write /f", LONG));
                for (int i = 6 + random.nextInt(2); i > 0; i--) {
                    diff.add(lines.get(random.nextInt(4) == 0 ? random.nextInt(lines.size()) : 0));
                }
                steps.add(step("w" + host, diff));
            }
            assertEquals(steps, PlanDocument.read(saved(2, steps), Wording.JAVA).steps());
        }
    }

    @ParameterizedTest
    @CsvSource({"as on w1,as on w9", "as on w1,as on w2", "line 3:,line 0:", "line 3:,line 5:", "line 3:,row 3:"})
    void aReferenceToNothingIsRefused(String right, String wrong) {
        var json = saved(2, named(2, LONG)).replace(right, wrong);
        assertEquals(
                "the plan cannot be read: the diff of \"a/b\" on \"w2\" refers to lines that the plan does not have: save it again with Plan.toJson",
                assertThrows(KhaException.class, () -> PlanDocument.read(json, Wording.JAVA))
                        .getMessage());
    }

    @Test
    void referencesToMoreThanTheHeapTakesAreRefused() {
        var steps = SimilarSteps.shortened(named(10, LONG));
        assertEquals(named(10, LONG), SimilarSteps.whole(steps, 40, ""));
        assertEquals(
                PlanDocument.TOO_LARGE,
                assertThrows(KhaException.class, () -> SimilarSteps.whole(steps, 39, ""))
                        .getMessage());
    }
}
