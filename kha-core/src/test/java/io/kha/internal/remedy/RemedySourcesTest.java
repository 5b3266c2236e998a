package io.kha.internal.remedy;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Fix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps calls and edits from being written as text, which no program can follow. */
class RemedySourcesTest {
    private static final Pattern WORDS_ONLY = Pattern.compile("Remedy\\.([A-Z_]+)\\.in\\(");
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|'\\\\?.'|//.*|/\\*(?s:.*?)\\*/|;");
    private static final Pattern CALL = Pattern.compile("(?i)\"[^\"]*\\b(apply|plan|verify) again\\b");
    private static final Pattern EDIT = Pattern.compile(
            "\"(or )?(remove (?!one of|either|some|or |the (credentials|line break|whitespace))|write \" ?\\+ ?(?!form))|did you mean");
    private static final Pattern EDIT_IN_A_STEP =
            Pattern.compile("\"([^\"]*or )?remove (the (flag|setting)\"|[^\",;]* from the definition)");
    private static final Pattern DATA =
            Pattern.compile("Retry\\.|KeyEdits\\.|Remedy\\.[A-Z]|Remedies\\.(set|remove|manual)\\(");

    /** Files whose words are no action, or get it in another statement, with the reason. */
    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            entry("ClusterJob", "the exception is one sentence"),
            entry("InterruptedRunException", "the exception is one sentence"),
            entry("PlanDocument", "the exception is one sentence"),
            entry("Transport", "the exception is one sentence"),
            entry("Verifier", "a report merges the remedies of silent hosts by their actions"),
            entry("ForeignKeys", "Advice.remedy makes the edits"),
            entry("Meant", "the next statement makes the edit"),
            entry("Scalars", "it describes a form, and no value"),
            entry("Layers", "the cycle has several files"),
            entry("SyntaxErrors", "a text that is not YAML has no keys"),
            entry("TerraformOutput", "the edit is of Terraform's files"),
            entry("RuntimeAccess", "only the user knows which credentials are right"));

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

    /** The spelled-out calls and edits in statements that make no action. {@link Remedies#manual} marks what no action can express. */
    private static List<String> withoutAction(String source, Pattern edit) {
        var marked = TOKEN.matcher(source)
                .replaceAll(it -> it.group().equals(";") ? "\0" : it.group().startsWith("/") ? "" : "$0");
        return Stream.of(marked.replaceAll("\n *", " ").split("\0", -1))
                .filter(statement -> !DATA.matcher(statement).find())
                .flatMap(statement -> Stream.concat(
                        CALL.matcher(statement).results(),
                        edit.matcher(statement).results()))
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void wordsWithoutAnActionAreFound() {
        assertEquals(List.of("\"remove ", "\"write \" + ", "\"fix it; then plan again"), withoutAction("""
f("remove the key"); f("write " + meant); // "remove it"
f("fix it; then plan again"); f(KeyEdits.remove("the key")); f(Retry.after("wait; plan again"));
f("remove one of the two");
""", EDIT));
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
                        var source = Files.readString(file);
                        asText(source).forEach(it -> found.add(name + " " + it));
                        boolean ofDefinition = file.toString().matches(".*internal.(checks|definition).*");
                        var words = withoutAction(source, ofDefinition ? EDIT : EDIT_IN_A_STEP);
                        if (EXCEPTIONS.containsKey(name)) {
                            assertFalse(words.isEmpty(), name + " needs no exception");
                        } else {
                            words.forEach(it -> found.add(name + " " + it));
                        }
                    }
                }
            }
        }
        assertEquals(Set.of(), found, "give these an action, by Remedy, KeyEdits or Retry");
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
