package io.kha.internal.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Fix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps calls and edits from being written as text, which no program can follow. */
class RemedySourcesTest {
    private static final Pattern WORDS_ONLY = Pattern.compile("Remedy\\.([A-Z_]+)\\.in\\(");
    private static final Pattern SPELLED_OUT =
            Pattern.compile("(?<!as\\(|manual\\()\"(?:apply (?:a plan|the cluster|the definition)\\b|run `kha )");

    private static Fix.Action action(Remedy remedy) {
        return Actions.of(remedy, List.of("a", "b", "c"));
    }

    private static List<String> asText(String source) {
        var code = source.replaceAll("\n *", "");
        return Stream.concat(
                        WORDS_ONLY
                                .matcher(code)
                                .results()
                                .map(it -> it.group(1))
                                .filter(it -> !action(Remedy.valueOf(it)).kind().equals(Fix.Action.MANUAL)),
                        SPELLED_OUT.matcher(code).results().map(_ -> "literal"))
                .toList();
    }

    @Test
    void textIsToldFromData() {
        assertEquals(List.of("LEAVING", "literal"), asText("f(Remedy.LEAVING\n  .in(fleet), \"apply a plan\")"));
        assertEquals(List.of(), asText("f(Remedy.LEAVING.on(host), Remedy.APPLY.as(\"apply a plan\"))"));
    }

    @Test
    void callsAndEditsAreData() throws IOException {
        var found = new TreeSet<String>();
        for (var module : List.of("kha-core", "kha-k8s")) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var name = file.getFileName().toString().replace(".java", "");
                    if (!name.equals("Remedy")) {
                        asText(Files.readString(file)).forEach(it -> found.add(name + " " + it));
                    }
                }
            }
        }
        assertEquals(Set.of(), found, "make these parts of a Remedies");
    }

    @Test
    void theReferenceHasEveryAction() throws IOException {
        var rows = Files.readAllLines(Path.of("../docs/reference/json.md"));
        for (var remedy : Remedy.values()) {
            var it = action(remedy);
            var row = "\\| `" + it.kind() + "` \\|[^|]*`" + it.id() + "`.*";
            assertTrue(rows.stream().anyMatch(line -> line.matches(row)), it::toString);
        }
    }
}
