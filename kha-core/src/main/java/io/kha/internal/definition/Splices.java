package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.definition.Span.Entry;
import io.kha.internal.definition.Span.Kind;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;

/** Replaces, removes and adds the entries of a YAML text, and leaves every other character. It knows nothing of definitions. */
final class Splices {
    /** A new entry that goes before the one with this index. An item of a list has no key. */
    record Added(int index, String key, Object value) {}

    private record Splice(int start, int end, String text) {}

    final Span root;
    private final String name;
    private final String text;
    private final String newline;
    private final boolean unended;
    private final NewText writer;
    private final UnaryOperator<Object> written;
    private final List<Splice> splices = new ArrayList<>();

    /** The function gives a new value the form in which it is written. */
    Splices(String name, String given, UnaryOperator<Object> written) {
        this.name = name;
        this.written = written;
        newline = given.contains("\r\n") ? "\r\n" : "\n";
        unended = !isBreak(given.charAt(given.length() - 1));
        text = unended ? given + newline : given;
        root = Span.of(text);
        int step = root.entries.stream()
                .map(Entry::value)
                .filter(it -> it.kind == Kind.MAPPING && !it.flow)
                .map(it -> column(it.entries.getFirst().start())
                        - column(root.entries.getFirst().start()))
                .findFirst()
                .orElse(2);
        writer = new NewText(root.flow && text.startsWith("\"", Span.token(text, root.start + 1)), step);
    }

    /** The text with all changes. Of two insertions at one place, the earlier comes first. */
    String result() {
        splices.sort(Comparator.comparingInt(Splice::start).thenComparingInt(Splice::end));
        var result = new StringBuilder();
        int done = 0;
        for (var splice : splices) {
            result.append(text, done, Math.max(done, splice.start()));
            result.append(splice.text().replace("\n", newline));
            done = Math.max(done, splice.end());
        }
        var all = result.append(text, done, text.length()).toString();
        // A new last line keeps its end, which may belong to a block of text.
        boolean grown = splices.stream().anyMatch(it -> it.start() == text.length());
        return unended && !grown ? all.substring(0, all.length() - newline.length()) : all;
    }

    KhaException refusal(int index, String what, String remedy) {
        long line = (text.substring(0, index) + ".").lines().count();
        return ErrorCode.UNSUPPORTED.exception(name + " cannot be edited at line " + line + ": " + what, remedy);
    }

    /** Refuses a value whose change would show in other places too. */
    void requireOwn(Span span) {
        if (span.shared || span.kind == Kind.ALIAS) {
            throw refusal(
                    span.start,
                    span.shared ? "the value has a YAML anchor that is used elsewhere" : "the value is a YAML alias",
                    "write the value out in each place, or make this change by hand");
        }
    }

    private void requireUnused(Span span) {
        requireOwn(span);
        span.entries.stream()
                .map(Entry::value)
                .filter(it -> it.kind != Kind.ALIAS)
                .forEach(this::requireUnused);
    }

    void replace(Span parent, Entry entry, Object given) {
        var old = entry.value();
        requireUnused(old);
        var value = written.apply(given);
        boolean single = !(value instanceof Map || value instanceof List);
        // The quotes of a range are there for its brackets.
        var style = old.text.matches(".*\\[\\d+:\\d+].*") && !value.toString().contains("[")
                ? ScalarStyle.PLAIN
                : old.style;
        boolean quoted = style == ScalarStyle.SINGLE_QUOTED || style == ScalarStyle.DOUBLE_QUOTED;
        String all;
        if (single && (parent.flow || quoted)) {
            all = " " + writer.scalar(value, style, parent.flow);
        } else if (parent.flow) {
            all = " " + writer.flow(value);
        } else {
            boolean item = parent.kind == Kind.LIST;
            all = writer.block(value, column(entry.start()), item, old.flow || (item && old.kind == Kind.SCALAR));
        }
        // The first line takes the old value's place, so a comment after it stays where it is.
        var lines = all.split("\n", 2);
        boolean gone = given instanceof NewText.Null || List.of().equals(given);
        var comments = comments(old.start, old, gone);
        if (lines[0].startsWith(" |")) {
            putAbove(entry, comments); // below, they would be part of the text
        } else {
            comments.forEach(line -> splice(nextLine(old.end), nextLine(old.end), line + "\n"));
        }
        if (!parent.flow && old.start >= nextLine(entry.start())) {
            splice(entry.mark(), entry.mark(), lines[0]);
            splice(lineStart(old.start), nextLine(old.end), "");
        } else if (lines[0].isEmpty() || old.start == old.end || lines.length > 1) {
            splice(entry.mark(), old.end, lines[0]);
        } else {
            splice(old.start, old.end, lines[0].substring(1));
        }
        if (lines.length > 1) {
            splice(nextLine(old.end), nextLine(old.end), lines[1] + "\n");
        }
    }

    /** Gives the key of a mapping's entry another name. */
    void rename(Span parent, Entry entry, String key) {
        if (parent.entry(key) != null) {
            throw refusal(entry.start(), "the key " + Shown.quoted(key) + " is there already", "merge the two by hand");
        }
        splice(entry.start(), blanksBefore(entry.mark() - 1), writer.flow(key));
    }

    /** Copies the comments at the ends of an entry's lines above it, so that they outlast its removal. Only for block style. */
    void keepLineComments(Span parent, Entry entry) {
        if (!parent.flow) {
            var bare = new StringBuilder(text);
            blankOut(entry, bare);
            var lines =
                    bare.substring(entry.start(), nextLine(entry.value().end)).lines();
            putAbove(
                    entry,
                    lines.map(String::strip)
                            .filter(line -> line.indexOf('#') > 0)
                            .map(line -> line.substring(line.indexOf('#')))
                            .toList());
        }
    }

    /** Overwrites keys and single values, so that each # that is left belongs to a comment. */
    private void blankOut(Entry entry, StringBuilder bare) {
        var value = entry.value();
        IntStream.range(entry.start(), entry.mark()).forEach(at -> bare.setCharAt(at, '_'));
        if (value.kind == Kind.SCALAR) {
            IntStream.range(value.start, value.end)
                    .filter(at -> !isBreak(text.charAt(at)))
                    .forEach(at -> bare.setCharAt(at, '_'));
        }
        value.entries.forEach(each -> blankOut(each, bare));
    }

    /** Removes and adds entries, after all changes within those that stay. In block style, at least one must be left. */
    void update(Span span, Set<Integer> removed, List<Added> added) {
        removed.forEach(index -> requireUnused(span.entries.get(index).value()));
        if (span.kind == Kind.MAPPING) {
            removed.stream().map(span.entries::get).forEach(entry -> putAbove(entry, comments(entry)));
        }
        if (span.flow) {
            updateFlow(span, removed, added);
            return;
        }
        int column = column(span.entries.getFirst().start());
        for (var each : added) {
            var neighbour = span.entries.get(Math.max(0, each.index() - 1));
            int at = each.index() == 0 ? lineStart(neighbour.start()) : below(neighbour);
            boolean item = span.kind == Kind.LIST;
            boolean brief = item && (neighbour.value().flow || neighbour.value().kind != Kind.MAPPING);
            var value = writer.block(like(neighbour, each), column, item, brief);
            splice(at, at, " ".repeat(column) + (item ? "-" : writer.flow(each.key()) + ":") + value + "\n");
        }
        for (int index : removed) {
            var entry = span.entries.get(index);
            int end = nextLine(entry.value().end);
            if (beginsLine(entry.start())) {
                splice(lineStart(entry.start()), end, "");
            } else if (index + 1 < span.entries.size()
                    && !removed.contains(index + 1)
                    && added.stream().noneMatch(it -> it.index() == index + 1)
                    && span.entries.get(index + 1).start() == end + column) {
                splice(entry.start(), end + column, ""); // the next key moves up to the dash
            } else {
                splice(blanksBefore(entry.start()), end, "\n");
            }
        }
    }

    /** The line after an entry and the comments that are indented under it. */
    private int below(Entry entry) {
        var comment = "(?s) {" + (column(entry.start()) + 1) + ",}#.*";
        int at = nextLine(entry.value().end);
        while (at < text.length() && text.substring(at, nextLine(at)).matches(comment)) {
            at = nextLine(at);
        }
        return at;
    }

    /** Whether a comment follows a key or its value in brackets, or stands between the value's items. */
    boolean hasComment(Entry entry) {
        int end = entry.value().flow ? entry.value().end : entry.mark();
        return !comments(entry).isEmpty()
                || IntStream.of(entry.mark(), end)
                        .anyMatch(at -> text.substring(at, nextLine(at)).strip().startsWith("#"));
    }

    /** The comment lines of a key whose value is gone. */
    private List<String> comments(Entry entry) {
        return comments(entry.mark(), entry.value(), true);
    }

    /** The comment lines up to the end of a value. If it is gone, each item of a list takes along those within itself. */
    private List<String> comments(int start, Span value, boolean gone) {
        var lines = new ArrayList<String>();
        int from = Math.min(start, value.end);
        if (value.entries.isEmpty() && !value.flow) {
            return commentLines(from, value.start); // a block of text may have lines that begin with #
        }
        for (var each : value.entries) {
            lines.addAll(commentLines(from, each.start()));
            if (!gone || value.kind == Kind.MAPPING) {
                lines.addAll(comments(each.mark(), each.value(), gone));
            }
            from = each.value().end;
        }
        lines.addAll(commentLines(from, value.end));
        return lines;
    }

    private List<String> commentLines(int from, int to) {
        return text.substring(from, Math.max(from, to))
                .lines()
                .skip(1)
                .filter(line -> line.strip().startsWith("#"))
                .toList();
    }

    /** No deeper than the entry's line, because a block of text before it would take them in. */
    private void putAbove(Entry entry, List<String> comments) {
        int at = lineStart(entry.start());
        var indent = text.substring(at, Span.token(text, at));
        comments.forEach(line -> splice(at, at, indent + line.stripLeading() + "\n"));
    }

    private void updateFlow(Span span, Set<Integer> removed, List<Added> added) {
        var entries = span.entries;
        var kept = new TreeMap<Integer, List<String>>(); // with the new entries that follow each
        for (int i = 0; i < entries.size(); i++) {
            if (!removed.contains(i)) {
                kept.put(i, new ArrayList<>());
            }
        }
        var front = new ArrayList<String>();
        for (var each : added) {
            var previous = kept.lowerEntry(each.index());
            (previous == null ? front : previous.getValue()).add(flowEntry(span, each));
        }
        int last = kept.isEmpty() ? -1 : kept.lastKey();
        if (!front.isEmpty()) {
            int at = entries.isEmpty() ? span.end - 1 : entries.getFirst().start();
            if (!entries.isEmpty() && isAlone(entries.getFirst())) {
                var lines = indent(at) + String.join(",\n" + indent(at), front);
                splice(lineStart(at), lineStart(at), lines + (kept.isEmpty() ? "\n" : ",\n"));
            } else {
                splice(at, at, String.join(", ", front) + (kept.isEmpty() ? "" : ", "));
            }
        }
        boolean lastComma = !entries.isEmpty() && hasComma(entries.getLast());
        kept.forEach((index, more) -> follow(entries.get(index), more, index < last || lastComma));
        for (int index : removed) {
            var entry = entries.get(index);
            int end = hasComma(entry) ? Span.token(text, entry.value().end) + 1 : entry.value().end;
            if (isAlone(entry)) {
                splice(lineStart(entry.start()), nextLine(end), "");
            } else if (index < last && !endsLine(end)) {
                splice(entry.start(), Span.token(text, end), "");
            } else {
                splice(beginsLine(entry.start()) ? entry.start() : blanksBefore(entry.start()), end, "");
            }
        }
    }

    /** Adds entries after one that stays, and leaves a comma after the last of them only if one is needed. */
    private void follow(Entry entry, List<String> more, boolean comma) {
        int end = entry.value().end;
        if (!more.isEmpty() && isAlone(entry)) {
            var indent = indent(entry.start());
            splice(end, end, hasComma(entry) ? "" : ",");
            splice(nextLine(end), nextLine(end), indent + String.join(",\n" + indent, more) + (comma ? ",\n" : "\n"));
            return;
        }
        more.forEach(each -> splice(end, end, ", " + each));
        if (!comma && hasComma(entry)) {
            splice(Span.token(text, end), Span.token(text, end) + 1, "");
        }
    }

    private String flowEntry(Span span, Added added) {
        var value = span.entries.isEmpty()
                ? written.apply(added.value())
                : like(span.entries.get(Math.max(0, added.index() - 1)), added);
        return (span.kind == Kind.LIST ? "" : writer.flow(added.key()) + ": ") + writer.flow(value);
    }

    /** A new item has its keys in the order of its neighbour's. */
    private Object like(Entry neighbour, Added added) {
        var value = written.apply(added.value());
        if (!added.key().isEmpty() || !(value instanceof Map<?, ?> map)) {
            return value;
        }
        var ordered = new LinkedHashMap<Object, Object>();
        neighbour.value().keys().stream().filter(map::containsKey).forEach(key -> ordered.put(key, key));
        ordered.putAll(map);
        return ordered;
    }

    private void splice(int start, int end, String replacement) {
        splices.add(new Splice(start, end, replacement));
    }

    private boolean hasComma(Entry entry) {
        return text.startsWith(",", Span.token(text, entry.value().end));
    }

    private boolean isAlone(Entry entry) {
        int end = entry.value().end;
        return beginsLine(entry.start()) && endsLine(hasComma(entry) ? Span.token(text, end) + 1 : end);
    }

    private boolean beginsLine(int index) {
        int start = blanksBefore(index);
        return start == 0 || isBreak(text.charAt(start - 1));
    }

    private boolean endsLine(int index) {
        return text.substring(index, Span.token(text, index)).chars().anyMatch(Splices::isBreak);
    }

    private int blanksBefore(int index) {
        int at = index;
        while (at > 0 && " \t\u00a0".indexOf(text.charAt(at - 1)) >= 0) {
            at--;
        }
        return at;
    }

    private String indent(int index) {
        return text.substring(blanksBefore(index), index);
    }

    private int column(int index) {
        return index - lineStart(index);
    }

    private int lineStart(int index) {
        int at = index;
        while (at > 0 && !isBreak(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }

    private int nextLine(int index) {
        int at = index;
        while (!isBreak(text.charAt(at))) {
            at++;
        }
        return at + (text.startsWith("\r\n", at) ? 2 : 1);
    }

    private static boolean isBreak(int c) {
        return c == '\n' || c == '\r';
    }
}
