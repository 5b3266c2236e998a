package io.kha.internal.engine;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.TextDigest;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows operations as the lines of a diff. */
public final class DiffText {
    private static final Pattern LINE_ENDING = Pattern.compile("\r\n?|\n");

    /** Many hosts get the same change of a file. Its lines are computed once, and shared by their steps. */
    private final Map<Edit, List<String>> shown = new HashMap<>();

    private record Edit(String before, String after, boolean ours) {}

    private final Predicate<String> isPrivate;

    /** @param isPrivate whether the text of the file at a path must not be shown */
    DiffText(Predicate<String> isPrivate) {
        this.isPrivate = isPrivate;
    }

    /**
     * Returns the lines.
     *
     * @param before returns the current answer to a read, or null
     */
    List<String> of(List<Op> ops, Function<Read<?>, @Nullable Object> before) {
        var lines = new ArrayList<String>();
        for (var op : ops) {
            switch (op) {
                case Op.WriteFile w when isPrivate.test(w.path()) -> lines.add(op.describe() + "  (private)");
                case Op.WriteFile w -> {
                    lines.add(op.describe() + note(w.content()));
                    if (w.content() instanceof Content.Text(var text)) {
                        var was = before.apply(Read.text(w.path()));
                        var edit = new Edit(
                                was instanceof FileState f && f.text() != null ? f.text() : "",
                                text,
                                w.path().startsWith("/var/lib/kha/"));
                        lines.addAll(shown.computeIfAbsent(edit, DiffText::masked));
                    }
                }
                case Op.LoadImages l -> lines.add(op.describe() + note(l.archive()));
                case Op.Api a when !a.body().equals(Content.of("")) -> lines.add(op.describe() + note(a.body()));
                default -> lines.add(op.describe());
            }
        }
        return lines;
    }

    /** The change of a text, without its secrets. */
    public static List<String> between(String before, String after) {
        return masked(new Edit(before, after, true));
    }

    private static String note(Content content) {
        return switch (content) {
            case Content.Text _ -> "";
            case Content.Later(var reason) -> "  (known after apply: " + reason + ")";
            case Content.Hidden _ -> "  (secret)";
            case Content.Local(var _, var size, var sha256) ->
                String.format(Locale.ROOT, "  (%.1f MB, sha256 %s)", size / 1e6, sha256.substring(0, 12));
        };
    }

    private static List<String> masked(Edit edit) {
        // What differs is told from the texts as they are; a secret's name may be on another line than its value.
        var hidden = new HashMap<String, String>();
        for (var text : List.of(edit.before(), edit.after())) {
            var masked = SecretRule.maskedLines(text).iterator();
            text.lines().forEach(line -> hidden.merge(line, masked.next(), (a, b) -> a.equals(line) ? b : a));
        }
        return text(edit.before(), edit.after(), edit.ours(), line -> hidden.getOrDefault(line, line));
    }

    private static List<String> text(String before, String after, boolean ours, UnaryOperator<String> masked) {
        var old = before.lines().toList();
        var wanted = after.lines().toList();
        if (old.isEmpty()) {
            return wanted.stream().map(line -> "  + " + masked.apply(line)).toList();
        }
        if (old.equals(wanted) && !before.equals(after)) {
            return List.of("  only line endings differ: " + endings(before) + " -> " + endings(after));
        }
        if (!ours && !edits(old, wanted)) {
            var lines = new ArrayList<String>();
            lines.add("  - " + old.size() + " lines that are not kha's, sha256 "
                    + TextDigest.of(before).substring(0, 12));
            wanted.forEach(line -> lines.add("  + " + masked.apply(line)));
            return List.copyOf(lines);
        }
        var unified = UnifiedDiffUtils.generateUnifiedDiff("", "", old, DiffUtils.diff(old, wanted), 2);
        return unified.stream()
                .skip(2)
                .map(line -> "  " + line.charAt(0) + masked.apply(line.substring(1)))
                .toList();
    }

    private static String endings(String text) {
        var kinds = LINE_ENDING
                .matcher(text)
                .results()
                .map(found -> found.group().replace("\r", "CR").replace("\n", "LF"))
                .distinct()
                .collect(Collectors.joining(" and "));
        boolean ended = text.endsWith("\n") || text.endsWith("\r");
        return kinds.isEmpty() ? "none" : kinds + (ended ? "" : " (none after the last line)");
    }

    /**
     * Whether the new text is an edit of the old one: the first lines are equal, or half of the lines stay. Otherwise the old text belongs
     * to somebody else and is not quoted.
     */
    private static boolean edits(List<String> old, List<String> wanted) {
        var kept = new HashSet<>(wanted);
        return !wanted.isEmpty() && old.getFirst().equals(wanted.getFirst())
                || old.stream().filter(kept::contains).count() * 2 >= old.size();
    }
}
