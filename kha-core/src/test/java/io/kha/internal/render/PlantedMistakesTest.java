package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The cases of the scripts notice the mistakes of {@code scripts/mistakes.yaml}. {@link ScriptsTest} shows that they pass without. */
@Tag("slow")
class PlantedMistakesTest {
    record Mistake(String mistake, String script, String caughtBy, String right, String wrong) {
        @Override
        public String toString() {
            return script + " with " + mistake;
        }
    }

    static List<Mistake> mistakes() throws IOException {
        return new YAMLMapper()
                .readTree(ScriptCase.FOLDER.resolve("mistakes.yaml").toFile())
                .valueStream()
                .map(each -> new Mistake(
                        each.get("mistake").asString(),
                        each.get("script").asString(),
                        each.get("caughtBy").asString(),
                        each.get("right").asString(),
                        each.get("wrong").asString()))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void isCaught(Mistake planted, @TempDir Path folder) throws IOException {
        var right = ScriptText.of(planted.script);
        assertEquals(2, right.split(Pattern.quote(planted.right), -1).length, "the script has the right text once");
        var wrong = right.replace(planted.right, planted.wrong);

        var given = ScriptCase.read(planted.script, planted.caughtBy);

        assertNotEquals("", ScriptRuns.problem(given, text -> text.replace(right, wrong), folder));
    }
}
