package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.kha.fixtures.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Executes the scripts with their cases. {@code -Dkha.scripts=drain,uncordon/ordinary} selects scripts or cases. */
class ScriptsTest {
    private static final Path SCRIPTS = Path.of("src/main/resources/io/kha/internal/render/scripts");

    /** Scripts from before the rule that shellcheck does not pass. No name is ever added. */
    private static final String OLDER = """
        common drain leave-docker reset restarts restore-config restore-swap restore-undo restore-watchers rewrite-secrets \
        rotate-tokens set-dns set-endpoint set-kube-proxy set-kubelet snapshot-replay uncordon update""";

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

    /** The failure at each call takes most of the time. So the quick tests leave it out, and in CI the cases take turns at it. */
    @Tag("long")
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void runs(String path, @TempDir Path folder) throws IOException {
        if (Boolean.getBoolean("kha.quick") || !Sample.hasTurn(path.hashCode())) {
            Files.createFile(folder.resolve("without-failures"));
        }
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
            var given = read(each);
            var text = given.input() + String.join("\n", given.argv());
            without.removeIf(script -> text.contains(ScriptText.of(script)));
        }
        assertEquals(List.of(), without, "scripts without a case, see " + ScriptCase.FOLDER.resolve("README.md"));
    }

    @Test
    void newScriptsPassShellcheck() {
        var scripts = new ArrayList<>(ScriptCase.names(SCRIPTS, ".sh"));
        for (var each : OLDER.split(" ", -1)) {
            assertTrue(scripts.remove(each), each + " is gone: take it off the list");
        }
        var files =
                scripts.stream().map(script -> SCRIPTS.resolve(script + ".sh").toString());
        Tool.of("shellcheck")
                .accepts(Stream.concat(Stream.of("--shell=bash"), files).toArray(String[]::new));
    }
}
