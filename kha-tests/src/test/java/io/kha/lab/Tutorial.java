package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What docs/tutorial.md tells its reader to do. A {@code yaml} block is the file that its first line names, a {@code diff} block changes
 * the definition, and a {@code console} block has commands with some of what they print.
 */
final class Tutorial {
    static final String DEFINITION = "cluster.yaml";
    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\\n(.*?)```");

    sealed interface Action {}

    record Write(String file, String text) implements Action {}

    record Type(String command, List<String> shown) implements Action {
        /** The shown lines that were not printed. Spaces, the seconds of ages, and what {@code ...} stands for may differ. */
        List<String> missingIn(String printed) {
            var lines = printed.lines().map(String::strip).toList();
            return shown.stream()
                    .filter(line -> lines.stream().noneMatch(pattern(line).asMatchPredicate()))
                    .toList();
        }

        private static Pattern pattern(String line) {
            return Pattern.compile(Stream.of(line.strip().split(" +"))
                    .map(word -> word.equals("...")
                            ? ".*"
                            : word.matches("(\\d+[ms])+") ? "(\\d+[ms])+" : Pattern.quote(word))
                    .collect(Collectors.joining("\\s*")));
        }
    }

    private Tutorial() {}

    static String page() throws IOException {
        return Files.readString(Path.of("..", "docs", "tutorial.md"));
    }

    static List<Action> actions(String page) {
        var actions = new ArrayList<Action>();
        var definition = "";
        for (var block : BLOCK.matcher(page).results().toList()) {
            var text = block.group(2);
            switch (block.group(1)) {
                case "yaml" -> {
                    var file = text.substring("# ".length(), text.indexOf('\n'));
                    definition = file.equals(DEFINITION) ? text : definition;
                    actions.add(new Write(file, text));
                }
                case "diff" -> {
                    definition = changed(definition, text);
                    actions.add(new Write(DEFINITION, definition));
                }
                case "console" -> {
                    for (var part : text.substring("$ ".length()).split("\n\\$ ")) {
                        var lines = part.lines().filter(line -> !line.isBlank()).toList();
                        actions.add(new Type(lines.getFirst(), lines.subList(1, lines.size())));
                    }
                }
                default -> throw new AssertionError("the proof cannot run " + block.group());
            }
        }
        return actions;
    }

    private static String changed(String text, String diff) {
        var before = side(diff, '+');
        assertTrue(!before.isEmpty() && text.contains(before), () -> diff + "does not fit\n" + text);
        return text.replace(before, side(diff, '-'));
    }

    private static String side(String diff, char without) {
        return diff.lines()
                .filter(line -> line.charAt(0) != without)
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }
}
