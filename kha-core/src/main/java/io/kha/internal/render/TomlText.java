package io.kha.internal.render;

import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A file of TOML that may be somebody else's, edited by lines. A changed line ends in a comment with what it was, so that the file can be given
 * back. Names are written as in TOML, such as {@code plugins."a.b".key}. Immutable.
 */
public record TomlText(String text) {
    private static final String ADDED = " # kha";
    private static final String WAS = " # kha, was: ";
    private static final Pattern PART = Pattern.compile("[\\w-]++|\"[^\"]*+\"|'[^']*+'");
    private static final Pattern STRING = Pattern.compile("[\"']([^\"']*+)[\"']");
    private static final String NAME = "((?:" + PART + ")(?:\\s*+\\.\\s*+(?:" + PART + ")){0,20})";
    private static final Pattern TABLE = Pattern.compile("\\s*\\[\\[?\\s*" + NAME + "\\s*]]?\\s*(#.*)?");
    private static final Pattern KEY =
            Pattern.compile("(\\s*" + NAME + "\\s*=\\s*)((?:[^#\"']++|\"[^\"]*+\"|'[^']*+')*+).*");

    /** A table's header has no key. */
    private record Line(int number, List<String> table, List<String> key, String head, String value) {
        List<String> path() {
            return Lists.concat(table, key);
        }
    }

    private static List<String> path(String name) {
        return PART.matcher(name)
                .results()
                .map(MatchResult::group)
                .map(part ->
                        part.startsWith("\"") || part.startsWith("'") ? part.substring(1, part.length() - 1) : part)
                .toList();
    }

    private List<Line> parsed() {
        return parsed("");
    }

    /** All headers, and the keys whose lines contain a word. */
    private List<Line> parsed(String word) {
        var all = new ArrayList<Line>();
        var table = List.<String>of();
        var lines = text.lines().toList();
        var header = TABLE.matcher("");
        var key = KEY.matcher("");
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            if (line.contains("[") && header.reset(line).matches()) {
                table = path(header.group(1));
                all.add(new Line(i, table, List.of(), "", ""));
            } else if (line.contains(word) && key.reset(line).matches()) {
                all.add(new Line(
                        i, table, path(key.group(2)), key.group(1), key.group(3).strip()));
            }
        }
        return all;
    }

    private Optional<Line> find(List<String> path) {
        var last = path.isEmpty() ? "" : path.getLast();
        return parsed(last).stream().filter(line -> line.path().equals(path)).findFirst();
    }

    /** A key's value as it is written, with double quotes; of an array over several lines, the first line. */
    public Optional<String> value(String name) {
        return find(path(name)).map(line -> line.value().replace('\'', '"'));
    }

    /** The keys that {@link #with} has added, each as the parts of its whole name. */
    public List<List<String>> added() {
        return keysOf(line -> line.endsWith(ADDED) && !line.contains(WAS));
    }

    /** The keys that {@link #with} has added or changed. */
    public List<List<String>> set() {
        return keysOf(line -> line.endsWith(ADDED) || line.contains(WAS));
    }

    private List<List<String>> keysOf(Predicate<String> wanted) {
        var lines = text.lines().toList();
        return parsed().stream()
                .filter(line -> !line.key().isEmpty() && wanted.test(lines.get(line.number())))
                .map(Line::path)
                .toList();
    }

    /** Whether two files have the same values, wherever their lines are. */
    public boolean saysTheSameAs(TomlText other) {
        return equals(other) || values().equals(other.values());
    }

    /** The values by the parts of their whole names. A table's header has an empty one. */
    public Map<List<String>, String> values() {
        var values = new HashMap<List<String>, String>();
        parsed().forEach(line -> values.put(line.path(), line.value()));
        return values;
    }

    /** Returns the file with this value. Empty if its table is written inline or by dotted keys, or if a string has several lines. */
    public Optional<TomlText> with(String table, String key, String value) {
        return edited(table, key, value, true);
    }

    /** The same for a value that stays when the file is given back. */
    public Optional<TomlText> keeping(String table, String key, String value) {
        return edited(table, key, value, false);
    }

    private Optional<TomlText> edited(String name, String key, String value, boolean noted) {
        if (value(name + "." + key).filter(value::equals).isPresent()) {
            return Optional.of(this);
        }
        var table = path(name);
        var lines = new ArrayList<>(text.lines().toList());
        var there = find(Lists.with(table, key));
        var mark = noted ? ADDED : "";
        if (text.contains("\"\"\"") || text.contains("'''") || (there.isEmpty() && hasNoHeader(table))) {
            return Optional.empty();
        } else if (there.isPresent()) {
            var old = lines.get(there.get().number());
            lines.set(there.get().number(), there.get().head() + value + (noted ? WAS + old.stripLeading() : ""));
        } else if (table.isEmpty()) {
            lines.add(find(List.of("version")).map(line -> line.number() + 1).orElse(0), key + " = " + value + mark);
        } else {
            var header = find(table);
            if (header.isEmpty()) {
                lines.add("[" + name + "]" + mark);
            }
            lines.add(header.map(line -> line.number() + 1).orElse(lines.size()), "  " + key + " = " + value + mark);
        }
        return Optional.of(of(lines));
    }

    /** Whether a key above the table defines it, so that a header would define it twice. */
    private boolean hasNoHeader(List<String> table) {
        return parsed().stream()
                .filter(line -> !line.key().isEmpty() && line.table().size() < table.size())
                .map(Line::path)
                .anyMatch(path -> {
                    int common = Math.min(path.size(), table.size());
                    return path.subList(0, common).equals(table.subList(0, common));
                });
    }

    /** Returns the file without what {@link #with} has changed. A header stays if others have put keys below it. */
    public TomlText givenBack() {
        var lines = new ArrayList<>(text.lines().toList());
        var parsed = parsed();
        boolean keysBelow = false;
        for (int i = parsed.size() - 1; i >= 0; i--) {
            int number = parsed.get(i).number();
            var line = lines.get(number);
            boolean header = parsed.get(i).key().isEmpty();
            if (isShared(parsed.get(i), line)) {
                line = parsed.get(i).head() + parsed.get(i).value();
                lines.set(number, line);
            } else if (line.contains(WAS)) {
                var indent =
                        line.substring(0, line.length() - line.stripLeading().length());
                lines.set(number, indent + line.substring(line.indexOf(WAS) + WAS.length()));
            } else if (line.endsWith(ADDED) && !(header && keysBelow)) {
                lines.remove(number);
            }
            keysBelow = !header && (keysBelow || line.contains(WAS) || !line.endsWith(ADDED));
        }
        return of(lines);
    }

    /** kha adds one entry to {@code imports}. A list that has gained more is somebody else's too, and stays. */
    private static boolean isShared(Line parsed, String line) {
        var was = line.contains(WAS) ? line.substring(line.indexOf(WAS)) : "";
        return (line.endsWith(ADDED) || !was.isEmpty())
                && parsed.path().equals(List.of("imports"))
                && strings(parsed.value()).stream()
                                .filter(entry -> !was.contains(entry))
                                .count()
                        > 1;
    }

    /** The strings in a value. */
    public static List<String> strings(String value) {
        return Matches.of(STRING, value).toList();
    }

    private static TomlText of(List<String> lines) {
        return new TomlText(lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
    }
}
