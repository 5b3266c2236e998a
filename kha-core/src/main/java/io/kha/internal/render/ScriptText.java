package io.kha.internal.render;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** kha's scripts as hosts get them, without comments: a plan has a script's digest, and a changed comment must not make it stale. */
public final class ScriptText {
    /** A word, or a part of one, in a place where single quotes count. Nothing nests in it. */
    private static final String PIECE = "\\\\.|'[^']*'|\\$'(?:[^'\\\\]|\\\\.)*+'|\\$[{(]|<<<";

    /** Words in which no character is special are taken at once, for speed. */
    private static final String PLAIN = "[\\w./=,:-]++(?: [\\w./=,:-]++)*+|";

    /** The line that plans show stays. */
    private static final Pattern CODE =
            Pattern.compile("(?s)" + PLAIN + "(?<=^|\n)# plan: [^\n]*|(?<comment>(?:(?<=^|\n) *| +)#[^\n]*)|"
                    + "<<-? *['\"\\\\]?(?<document>[A-Za-z_]\\w*)['\"]?|" + PIECE + "|.");

    private static final Pattern IN_BRACES = Pattern.compile("(?s)" + PLAIN + PIECE + "|.");
    private static final Pattern IN_QUOTES = Pattern.compile("(?s)" + PLAIN + "\\\\.|\\$[{(]|.");

    private static final String EFFECT = "# effect: ";

    /** Resources do not change, and each decision on each host needs its scripts. */
    private static final Map<String, String> TEXTS = new ConcurrentHashMap<>();

    private ScriptText() {}

    /** The text of a script or a library of the folder {@code scripts}. */
    public static String of(String name) {
        return TEXTS.computeIfAbsent(name, _ -> withoutComments(Templates.text("scripts/" + name + ".sh")));
    }

    /** What users can feel of a script, from its line {@code # effect: VERB PROGRAM..}; empty without one, or if that says none. */
    public static Optional<String> effect(String name) {
        return Templates.text("scripts/" + name + ".sh")
                .lines()
                .filter(line -> line.startsWith(EFFECT) && !line.startsWith(EFFECT + "none"))
                .map(line -> line.substring(EFFECT.length()))
                .findFirst();
    }

    /** Leaves out comments and empty lines, except in strings and here-documents. */
    static String withoutComments(String script) {
        var out = new StringBuilder();
        var closers = new ArrayDeque<String>();
        var documents = new ArrayDeque<String>();
        for (int at = 0; at < script.length(); ) {
            var closer = closers.isEmpty() ? "" : closers.getFirst();
            var place = closer.equals("\"") ? IN_QUOTES : closer.equals("}") ? IN_BRACES : CODE;
            var found = place.matcher(script).useTransparentBounds(true).useAnchoringBounds(false);
            if (!found.region(at, script.length()).lookingAt()) {
                throw new IllegalStateException("each pattern takes any character");
            }
            var piece = found.group();
            at = found.end();
            if (piece.equals(closer)) {
                closers.pop();
            } else if (piece.equals("\"") || piece.equals("${")) {
                closers.push(piece.equals("${") ? "}" : piece);
            } else if (piece.equals("$(") || place == CODE && piece.equals("(")) {
                closers.push(")");
            } else if (place == CODE && found.group("document") != null) {
                documents.add(found.group("document"));
            } else if (place == CODE && found.group("comment") != null) {
                piece = "";
            } else if (place == CODE && piece.equals("\n")) {
                int start = at;
                while (!documents.isEmpty()) {
                    var end = Pattern.compile("(?m)^\t*" + documents.remove() + "\n")
                            .matcher(script);
                    at = end.find(at) ? end.end() : script.length();
                }
                piece = (out.isEmpty() || out.charAt(out.length() - 1) == '\n' ? "" : "\n")
                        + script.substring(start, at);
            }
            out.append(piece);
        }
        return out.toString();
    }
}
