package io.kha.internal.document;

import io.kha.Highlight;
import io.kha.internal.model.PublicValues;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A plan's highlights as the lines that follow its first. */
public final class HighlightsText {
    /** With the plan's first line they are ten. */
    private static final int LINES = 9;

    static final int WIDTH = 90;
    private static final String INDENT = " ".repeat(10);

    private HighlightsText() {}

    /** Nine lines, of which each label gets one in turn; more only for effects, since any may be an outage or a drain. */
    public static String brief(List<Highlight> highlights) {
        var sections = grouped(highlights, Highlight::kind);
        var room = new int[sections.size()];
        for (int turn = 0, left = LINES; turn < LINES; turn++) {
            for (int i = room.length - 1; i >= 0 && left > 0; i--) {
                if (room[i] < sections.get(i).size()) {
                    room[i]++;
                    left--;
                }
            }
        }
        var text = new StringBuilder();
        for (int i = 0; i < room.length; i++) {
            text.append(labelled(label(sections.get(i), highlights), fitted(sections.get(i), room[i])));
        }
        return text.toString();
    }

    /** All of them under a heading; nothing if {@link #brief} has a line for each. */
    public static String whole(List<Highlight> highlights) {
        return brief(highlights).lines().count() >= highlights.size()
                ? ""
                : grouped(highlights, Highlight::kind).stream()
                        .map(section -> labelled(label(section, highlights), texts(section)))
                        .collect(Collectors.joining("", "\nIn full:\n", ""));
    }

    /** Without a history, kha knows what the hosts lack, but not whether the user has changed anything. */
    private static String label(List<Highlight> section, List<Highlight> all) {
        boolean unrecorded = all.stream().anyMatch(it -> it.subject().equals("unrecorded"));
        return switch (section.getFirst().kind()) {
            case Highlight.PURPOSE -> "Purpose:";
            case Highlight.EDIT -> unrecorded ? "To do:" : "Changed:";
            case Highlight.REVERT -> "Reverts:";
            case Highlight.DRIFT -> "Drifted:";
            case Highlight.DUE -> "Due:";
            case Highlight.EFFECT -> "Effects:";
            default -> "History:";
        };
    }

    /** A section of a plan: the label, and the lines in a column beside it. */
    public static String labelled(String label, List<String> lines) {
        return label + INDENT.substring(label.length()) + String.join("\n" + INDENT, lines) + "\n";
    }

    /** First the edits of one part of the definition share a line; then the last line takes all that is left. */
    private static List<String> fitted(List<Highlight> section, int room) {
        if (section.size() <= room || section.getFirst().kind().equals(Highlight.EFFECT)) {
            return texts(section);
        }
        // Each of a chart's values may be the one that matters, so the first of them get the spare lines.
        var single = section.stream()
                .filter(PublicValues::areEditedBy)
                .limit(Math.max(0, room - grouped(section, HighlightsText::part).size()))
                .toList();
        var groups = grouped(section, it -> single.contains(it) ? it.toString() : part(it));
        int alone = Math.min(groups.size(), room) - 1;
        var rest = groups.stream().skip(alone).flatMap(List::stream).toList();
        return Lists.with(groups.subList(0, alone), rest).stream()
                .map(HighlightsText::shared)
                .toList();
    }

    private static String shared(List<Highlight> some) {
        var line = new StringBuilder(some.getFirst().toString());
        int shown = 1;
        while (shown < some.size()
                && !texts(some.subList(0, shown)).contains(some.get(shown).toString())
                && line.length() + some.get(shown).toString().length() < WIDTH) {
            line.append("; ").append(some.get(shown++));
        }
        var parts =
                some.stream().skip(shown).map(HighlightsText::part).distinct().toList();
        var where = some.stream().skip(shown).anyMatch(PublicValues::areEditedBy) ? " (the diff has them all)" : "";
        return parts.isEmpty()
                ? line.toString()
                : line + "; and " + (some.size() - shown) + " more: " + Lists.few(parts) + where;
    }

    private static String part(Highlight highlight) {
        var keys = highlight.subject().split("\\.", -1);
        return keys.length > 2 && keys[1].matches("[a-z][a-zA-Z]+") ? keys[0] + "." + keys[1] : keys[0];
    }

    private static List<String> texts(List<Highlight> some) {
        return some.stream().map(Highlight::toString).toList();
    }

    private static List<List<Highlight>> grouped(List<Highlight> all, Function<Highlight, String> key) {
        return new ArrayList<>(Lists.grouped(all, key).values());
    }
}
