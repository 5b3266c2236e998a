package io.kha.internal.util;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the name that a misspelled one stands for. */
public final class Spelling {
    private static final Pattern NEGATION = Pattern.compile("^(un|no|min|max)(Un)?|(On|Off)$|(?<=with)out");

    private Spelling() {}

    /** Returns the known name that resembles a name most, if any does. */
    public static Optional<String> nearest(String name, Collection<String> known) {
        int most = Math.max(1, name.length() / 3);
        return known.stream()
                .filter(k -> distance(name, k) <= most && !opposite(name, k))
                .min(Comparator.comparingInt(k -> distance(name, k)));
    }

    /** Whether two names differ in a syllable that turns their meaning around, as {@code signed} and {@code unsigned} do. */
    private static boolean opposite(String one, String other) {
        return !one.equalsIgnoreCase(other)
                && NEGATION.matcher(one)
                        .replaceAll("")
                        .equalsIgnoreCase(NEGATION.matcher(other).replaceAll(""));
    }

    /** Returns the Levenshtein distance, ignoring case. Letters in another order count as one change: {@code prot} is near {@code port}. */
    public static int distance(String one, String other) {
        if (Math.abs(one.length() - other.length()) > other.length()) {
            return Integer.MAX_VALUE;
        }
        var a = one.toLowerCase(Locale.ROOT);
        var b = other.toLowerCase(Locale.ROOT);
        if (!a.equals(b)
                && Arrays.equals(
                        a.chars().sorted().toArray(), b.chars().sorted().toArray())) {
            return 1;
        }
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int corner = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int above = row[j];
                int change = corner + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(change, 1 + Math.min(above, row[j - 1]));
                corner = above;
            }
        }
        return row[b.length()];
    }
}
