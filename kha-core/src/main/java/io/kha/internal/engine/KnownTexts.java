package io.kha.internal.engine;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds many texts in one pass over another, also where they overlap or were cut. */
final class KnownTexts {
    /** What is shorter is found too often by chance, so it is found only as a word of its own. */
    static final int SHORTEST = 8;

    private static final String CUT = "...";

    private final Map<String, Set<String>> byStart = new HashMap<>();
    private final Map<String, Set<String>> byEnd = new HashMap<>();
    private final Map<String, Pattern> words = new HashMap<>();

    void add(String text) {
        if (text.length() >= SHORTEST) {
            byStart.computeIfAbsent(text.substring(0, SHORTEST), _ -> new HashSet<>())
                    .add(text);
            byEnd.computeIfAbsent(text.substring(text.length() - SHORTEST), _ -> new HashSet<>())
                    .add(text);
        } else if (!text.isEmpty()) { // not as a part of a path or name: the password admin is not meant by admin.conf
            words.put(text, Pattern.compile("(?<![\\w/-]|\\w\\.)" + Pattern.quote(text) + "(?![\\w/-]|\\.\\w)"));
        }
    }

    /**
     * Returns the positions of the characters that belong to a known text. Hosts keep only the last bytes of an output, and messages only
     * the first, so the end of a known text at the start of a line counts too, and so does its start at the end of a line.
     */
    BitSet in(String text) {
        var found = new BitSet();
        words.entrySet().stream()
                .filter(word -> text.contains(word.getKey())) // much faster than the pattern
                .flatMap(word -> word.getValue().matcher(text).results())
                .forEach(it -> found.set(it.start(), it.end()));
        for (int at = 0; !byStart.isEmpty() && at + SHORTEST <= text.length(); at++) {
            var piece = text.substring(at, at + SHORTEST);
            for (var known : byStart.getOrDefault(piece, Set.of())) {
                found.set(at, end(text, at, known));
            }
            for (var known : byEnd.getOrDefault(piece, Set.of())) {
                found.set(start(text, at + SHORTEST, known), at + SHORTEST);
            }
        }
        return found;
    }

    /** Where the known text that begins at a position ends, whole or cut; that position if the text goes on differently. */
    private static int end(String text, int start, String known) {
        int end = start;
        while (end < text.length() && end - start < known.length() && text.charAt(end) == known.charAt(end - start)) {
            end++;
        }
        boolean cut = end == text.length() || text.charAt(end) == '\n' || text.startsWith(CUT, end);
        return cut || end - start == known.length() ? end : start;
    }

    /** Where the cut rest of a known text that ends at a position begins; that position if there is no cut. */
    private static int start(String text, int end, String known) {
        int start = end;
        int offset = known.length() - end;
        while (start > 0 && start + offset > 0 && text.charAt(start - 1) == known.charAt(start + offset - 1)) {
            start--;
        }
        boolean cut = start == 0 || text.charAt(start - 1) == '\n' || text.startsWith(CUT, start - CUT.length());
        return cut ? start : end;
    }
}
