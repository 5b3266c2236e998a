package io.kha.internal.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Each pattern of a reason covers something that one of its steps does. This reads only files, so it needs no other test's run. */
class HarmlessUsedTest {
    /** How cases and recorded plans show an operation, and how the table does. The first that matches counts. */
    private static final List<Map.Entry<Pattern, String>> FORMS = List.of(
            form(".*\\| argv=bash -s (\\S+).*", "script $1"),
            form("script ([^:]+):.*", "script $1"),
            form("(write|remove|sysctl) ([^ =]+).*", "$1 $2"),
            form("(run .*?)( \\| .*)?", "$1"),
            form("container: docker run (\\S+).*", "container $1"),
            form("(packages|images): (.*)", "$1 $2"),
            form("api: .* method=(?:PUT|PATCH) \\| path=([^ ?]+).*", "patch $1"),
            form("api: .* method=DELETE \\| path=([^ ?]+).*", "delete $1"));

    private record Use(String step, String op) {
        boolean needs(Harmless reason) {
            return reason.covers(step, op);
        }
    }

    private static Map.Entry<Pattern, String> form(String shown, String listed) {
        return Map.entry(Pattern.compile(shown), listed);
    }

    private static Optional<Use> use(StepId step, String shown) {
        return FORMS.stream()
                .filter(form -> form.getKey().matcher(shown).matches())
                .findFirst()
                .map(form -> new Use(step.id(), shown.replaceFirst(form.getKey() + "$", form.getValue())));
    }

    private static List<Path> files(String folder, int depth) throws IOException {
        try (var files = Files.walk(Path.of(folder), depth)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static Set<Use> tested() throws IOException {
        var uses = new HashSet<Use>();
        for (var plan : files("../kha-tests/src/test/resources/plans", 1)) {
            var step = Optional.<StepId>empty();
            for (var line : Files.readAllLines(plan)) {
                if (line.startsWith(" ")) {
                    step.flatMap(id -> use(id, line.strip())).ifPresent(uses::add);
                } else {
                    step = StepId.behind(line.split(" ", 2)[0]);
                }
            }
        }
        var yaml = new YAMLMapper();
        for (var step : StepId.values()) {
            var folder = "src/test/resources/steps/" + step.id().replace('/', '-');
            for (var file : Files.exists(Path.of(folder)) ? files(folder, 1) : List.<Path>of()) {
                for (var op : yaml.readTree(file.toFile()).at("/expect/ops")) {
                    use(step, op.asString()).ifPresent(uses::add);
                }
            }
        }
        return uses;
    }

    private static List<List<String>> listed() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/harmless-uses.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" \\| ")))
                .toList();
    }

    @Test
    void noPatternIsUnused() throws IOException {
        var uses = tested();
        listed().forEach(row -> uses.add(new Use(row.get(0), row.get(1))));
        assertEquals(
                List.of(),
                Harmless.ALL.stream()
                        .filter(reason -> uses.stream().noneMatch(use -> use.needs(reason)))
                        .map(reason -> reason.op() + " of " + reason.steps())
                        .toList(),
                "remove it from StepId or harmless.yaml, or show its use in a step's case, a recorded plan or harmless-uses.txt");
    }

    @Test
    void eachListedUseHasAReason_andItsCodeStillExists() throws IOException {
        var sources = Stream.concat(files("src/main/java", 20).stream(), files("../kha-k8s/src/main/java", 20).stream())
                .toList();
        var wrong = new ArrayList<String>();
        for (var row : listed()) {
            var code = new StringBuilder();
            for (var source : sources) {
                code.append(source.endsWith(row.get(2) + ".java") ? Files.readString(source) : "");
            }
            if (!code.toString().replaceAll("\\s", "").contains(row.get(3).replace(" ", ""))) {
                wrong.add("the code is gone: " + row);
            }
            if (Harmless.ALL.stream().noneMatch(new Use(row.get(0), row.get(1))::needs)) {
                wrong.add("no reason covers it: " + row);
            }
        }
        assertEquals(List.of(), wrong, "correct or remove the line in harmless-uses.txt");
    }
}
