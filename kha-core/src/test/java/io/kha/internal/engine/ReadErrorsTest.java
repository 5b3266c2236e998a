package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.fixtures.Needs;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.transport.Local;
import io.kha.transport.Read;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan that lacks an answer says who was asked for it, and what that program said. */
class ReadErrorsTest {
    @Test
    void aProblemOfThePlanHasTheWordsOfTheHost(@TempDir Path folder) throws Exception {
        Needs.root();
        var bench = new Bench();
        var loop = Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));
        var read = Read.file(loop + "/file");
        var step = Bench.step("look", List.of(read), (seen, _) -> {
            seen.get(read);
            return Decision.satisfied();
        });
        var recipe = Recipe.of(List.of(Bench.on("m1", step)));
        try (var kha = Kha.over(Local.machine(), o -> o.recipe(recipe))) {
            var problems = kha.plan(bench.cluster).errors();
            assertEquals(1, problems.size());
            var problem = problems.getFirst();
            assertTrue(problem.what().endsWith("Too many levels of symbolic links"), problem.what());
            assertEquals(
                    "check that m1 is not overloaded, and that kha's user can read this there, then plan again",
                    problem.remedy());
        }
    }
}
