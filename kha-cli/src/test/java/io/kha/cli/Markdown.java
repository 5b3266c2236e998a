package io.kha.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the generated pages are written with. */
final class Markdown {
    private static final Pattern SPECIAL = Pattern.compile("`[^`]*`|(?<![\\w-])--[a-z][\\w=-]*|[<*~\\[]");

    private Markdown() {}

    /** A description as two cells. */
    record Described(String meaning, String byDefault) {
        static Described of(String what, String description) {
            assertFalse(description.isBlank(), what + " has no description");
            var parts = escaped(description).split(" Default(: | (?=for ))", 2);
            return new Described(parts[0], parts.length == 1 ? "" : parts[1].replaceFirst("\\.$", ""));
        }
    }

    /** Plain text, with its options as code. */
    static String escaped(String text) {
        return SPECIAL.matcher(text).replaceAll(found -> switch (found.group().charAt(0)) {
            case '`' -> "$0";
            case '-' -> "`$0`";
            default -> "\\\\$0";
        });
    }

    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String table(List<String> rows, String... heads) {
        return rows.isEmpty() ? "" : "\n" + row(heads) + "|---".repeat(heads.length) + "|\n" + String.join("", rows);
    }
}
