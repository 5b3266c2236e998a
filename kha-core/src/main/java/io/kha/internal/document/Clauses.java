package io.kha.internal.document;

import io.kha.internal.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the parts of a message for its layout. Quoted text, text in brackets and YAML are never divided. */
final class Clauses {

    /** Text in quotes of any kind. An apostrophe opens none. */
    static final String QUOTED = "`[^`]*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<![^ =(])'[^']*+'(?!\\w)";

    /** A quotation, a setting with a plain value, or an opening bracket with the YAML key before it. */
    private static final Pattern UNIT = Pattern.compile(
            QUOTED + "|--pin [^ ,;]+|(?<![^ ])(?:" + Remedy.plainSettings() + ")|(?<open>(?<![^ ])\\w++: [{\\[]|[({\\[])");

    private static final Pattern SNIPPET = Pattern.compile("`.* .*`|--pin .*|\\w+: .*");

    /** A longer text stays whole, because unbalanced quotes and brackets take quadratic time. */
    static final int LONGEST = 10_000;

    private record Span(int start, int end) {}

    private Clauses() {}

    /** Splits a text after each ": ", "; " and ". ". The parts keep their separators. */
    static List<String> of(String text) {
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

    /** The commands and YAML in a text, with their backticks. The mere name of a key is not among them. */
    static List<String> snippets(String text) {
        return units(text).stream()
                .map(it -> text.substring(it.start, it.end))
                .filter(SNIPPET.asMatchPredicate())
                .distinct()
                .toList();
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
