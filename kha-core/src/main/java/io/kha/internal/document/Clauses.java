package io.kha.internal.document;

import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds where prose may be broken into lines. Quoted text, text in brackets and YAML are never divided. */
final class Clauses {

    /** Text in quotes of any kind. An apostrophe opens none. */
    static final String QUOTED = "`[^`]*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<![^ =(])'[^']*+'(?!\\w)";

    /** A quotation, a setting with a plain value, or an opening bracket with the YAML key before it. */
    private static final Pattern UNIT = Pattern.compile(QUOTED + "|--pin [^ ,;]+|(?<![^ ])(?:" + Remedy.plainSettings()
            + ")|(?<open>(?<![^ ])\\w++: [{\\[]|[({\\[])");

    private static final Pattern SNIPPET = Pattern.compile("`.* .*`|--pin .*|\\w+: .*");

    /** A longer text stays whole, because unbalanced quotes and brackets take quadratic time. */
    static final int LONGEST = 10_000;

    /** The words before a snippet that tell the reader to type it. */
    private static final Pattern INSTRUCTION =
            Pattern.compile("(?i)(\\b(run|with|write|set|merge|add|use|give|as in|example)|:) $");

    private record Span(int start, int end) {}

    private Clauses() {}

    /** Splits a text after each ": ", "; " and ". ". The parts keep their separators. */
    private static List<String> of(String text) {
        if (text.length() > LONGEST) {
            return List.of(text);
        }
        var masked = new StringBuilder(text);
        units(text).forEach(it -> masked.replace(it.start, it.end, "x".repeat(it.end - it.start)));
        var parts = new ArrayList<String>();
        int at = 0;
        for (var part : masked.toString().split("(?<=[:;] |\\w\\w\\. )", -1)) {
            parts.add(text.substring(at, at + part.length()));
            at += part.length();
        }
        return parts;
    }

    /** The sentences of a problem. What follows a colon may be a list or a program's output, so it stays in its line. */
    static List<String> lines(String what) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder();
        boolean quoting = false;
        for (var clause : of(what)) {
            line.append(clause);
            quoting |= clause.endsWith(": ");
            if (clause.endsWith(". ") ? !quoting || lines.isEmpty() : clause.endsWith("; ") && !quoting) {
                lines.add(line.substring(0, line.length() - 2).strip());
                line.setLength(0);
                quoting = false;
            }
        }
        return line.isEmpty() ? lines : Lists.with(lines, line.toString().strip());
    }

    /** The sentences of a remedy, without their separators. */
    static List<String> sentences(String remedy) {
        return of(remedy).stream()
                .map(clause -> clause.replaceFirst("[;.] $", "\n"))
                .collect(Collectors.joining())
                .lines()
                .map(String::strip)
                .toList();
    }

    /**
     * Splits a sentence into prose and snippets in turn, with prose first and last. A snippet in the middle stays in the prose if it is only
     * mentioned, or is only the name of a command.
     */
    static List<String> aroundSnippets(String sentence) {
        var parts = new ArrayList<String>();
        int at = 0;
        for (var it : units(sentence)) {
            var before = sentence.substring(at, it.start);
            var unit = sentence.substring(it.start, it.end);
            // Before a bare bracket, only the words before it tell a key from the last word of a sentence.
            boolean marked =
                    !(unit.endsWith("}") || unit.endsWith("]")) || before.endsWith(" as ") || before.endsWith(" or ");
            boolean typed = it.end == sentence.length() && marked
                    ? before.endsWith(" ")
                    : INSTRUCTION.matcher(before).find() && !unit.matches("`\\w+ [\\w-]+`");
            if (typed && SNIPPET.matcher(unit).matches()) {
                parts.addAll(List.of(before, unit));
                at = it.end;
            }
        }
        parts.add(sentence.substring(at));
        return parts;
    }

    private static List<Span> units(String text) {
        var units = new ArrayList<Span>();
        var unit = UNIT.matcher(text);
        for (int at = 0; text.length() <= LONGEST && unit.find(at); ) {
            at = unit.group("open") == null ? unit.end() : closed(text, unit.end());
            units.add(new Span(unit.start(), at));
        }
        return units;
    }

    /** The position after the bracket that closes the one before {@code from}; {@code from} itself if none does. */
    private static int closed(String text, int from) {
        int depth = 1;
        for (int at = from; at < text.length(); at++) {
            if ("({[".indexOf(text.charAt(at)) >= 0) {
                depth++;
            } else if (")}]".indexOf(text.charAt(at)) >= 0 && --depth == 0) {
                return at + 1;
            }
        }
        return from;
    }
}
