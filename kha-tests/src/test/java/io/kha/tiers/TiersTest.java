package io.kha.tiers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sorts the tests of the resource {@code tiers/Samples.java}. */
class TiersTest {
    private static List<TestMethod> tests;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        var source = "src/test/resources/tiers/Samples.java";
        var javac = ToolProvider.getSystemJavaCompiler();
        assertEquals(0, javac.run(null, null, null, "-proc:none", "-d", folder.toString(), source));
        tests = TestMethod.allIn(new CallGraph(List.of(folder)));
    }

    @Test
    void aScenarioIsSlowHoweverItGetsItsCluster() {
        assertEquals(
                List.of(
                        "InheritingTest#inherited: scenario",
                        "MixedTest#byCommand: scenario",
                        "MixedTest#byConstant: scenario",
                        "MixedTest#byHelper: scenario",
                        "MixedTest#byInterface: scenario",
                        "MixedTest#byLambda: scenario",
                        "MixedTest#bySource: scenario",
                        "MixedTest#tagged: tagged slow",
                        "SetUpTest#outer: scenario",
                        "SetUpTest$Inner#nested: scenario"),
                new Tiers(tests, List.of()).slow());
    }

    @Test
    void listedScenariosAndShortTestsAreNotExcluded() {
        var tiers = new Tiers(tests, List.of("MixedTest#byHelper", "InheritingTest#inherited"));
        assertEquals(List.of(), tiers.problems());
        assertEquals(
                List.of(
                        "samples/MixedTest.java#tagged+byLambda+byConstant+byInterface+byCommand+bySource",
                        "samples/SetUpTest.java",
                        "samples/SetUpTest$Inner.java"),
                tiers.patterns());
    }

    @ParameterizedTest
    @CsvSource({
        "MixedTest#renamed, there is no test",
        "MixedTest, there is no test",
        "MixedTest#tagged, is tagged slow",
        "MixedTest#onlyHosts, runs anyway"
    })
    void aStaleNameIsRefused(String name, String why) {
        var problems = new Tiers(tests, List.of(name)).problems().toString();
        assertTrue(problems.contains(name) && problems.contains(why), problems);
    }

    @Test
    void theListStaysShort() {
        var problems = new Tiers(tests, Collections.nCopies(Tiers.MOST + 1, "MixedTest#byHelper")).problems();
        assertTrue(problems.toString().contains("the limit is"), problems::toString);
    }
}
