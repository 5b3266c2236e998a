package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Executes the scripts with their cases. {@code -Dkha.scripts=drain,uncordon/ordinary} selects scripts or cases. */
class ScriptsTest {
    private static final Path SCRIPTS = Path.of("src/main/resources/io/kha/internal/render/scripts");

    private static List<String> allCases() {
        return ScriptCase.names(ScriptCase.FOLDER, "").stream()
                .filter(folder -> !folder.equals("shared") && !folder.equals("harness"))
                .flatMap(script -> ScriptCase.namesOf(script).stream().map(name -> script + "/" + name))
                .toList();
    }

    static List<String> cases() {
        var selected = System.getProperty("kha.scripts", "");
        return allCases().stream()
                .filter(each -> selected.isEmpty()
                        || Arrays.stream(selected.split(",", -1)).anyMatch(s -> (each + "/").startsWith(s + "/")))
                .toList();
    }

    private static ScriptCase read(String path) throws IOException {
        var names = path.split("/", 2);
        return ScriptCase.read(names[0], names[1]);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void runs(String path, @TempDir Path folder) throws IOException {
        var problem = ScriptRuns.problem(read(path), UnaryOperator.identity(), folder);
        if (!problem.isEmpty()) {
            fail(problem);
        }
    }

    /** A library has a case if a script that uses it has one. */
    @Test
    void everyScriptHasACase() throws IOException {
        var without = new ArrayList<>(ScriptCase.names(SCRIPTS, ".sh"));
        assertFalse(without.isEmpty());
        for (var each : allCases()) {
            var input = Objects.requireNonNull(read(each).operation().input());
            var text = new String(input.inline(), StandardCharsets.UTF_8);
            without.removeIf(script -> text.contains(Templates.text("scripts/" + script + ".sh")));
        }
        assertEquals(List.of(), without, "scripts without a case, see " + ScriptCase.FOLDER.resolve("README.md"));
    }
}
