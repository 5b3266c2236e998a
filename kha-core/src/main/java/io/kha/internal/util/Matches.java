package io.kha.internal.util;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values in text with a regular expression. */
public final class Matches {
    private Matches() {}

    /** What the pattern's first group captures, for each match. */
    public static Stream<String> of(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
