package io.kha.internal.engine;

import java.util.BitSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The ways in which programs escape a text. Programs differ in which characters they escape, so a search undoes the escapes first. */
enum Escapes {
    /** As in URLs. Each byte becomes one character. */
    PERCENT("%(\\p{XDigit}{2})"),
    /** As in JSON, in Go's quotes and in the journal. */
    BACKSLASH("\\\\(?:u(\\p{XDigit}{4})|x(\\p{XDigit}{2})|[\"'\\\\/])");

    private final Pattern escape;

    Escapes(String escape) {
        this.escape = Pattern.compile(escape);
    }

    /** Searches a text with its escapes undone, and returns the positions of what was found in the text as it is. */
    BitSet search(String text, Function<String, BitSet> search) {
        var found = new BitSet();
        var next = escape.matcher(text);
        if (!next.find()) {
            return found;
        }
        var plain = new StringBuilder(text.length());
        var starts = new BitSet(); // where each character of the plain text comes from
        int done = 0;
        do {
            plain.append(text, done, next.start());
            starts.set(done, next.start() + 1);
            var digits = next.group(1) != null ? next.group(1) : next.group(next.groupCount());
            plain.append(digits == null ? text.charAt(next.end() - 1) : (char) Integer.parseInt(digits, 16));
            done = next.end();
        } while (next.find());
        plain.append(text, done, text.length());
        starts.set(done, text.length() + 1);

        var inPlain = search.apply(plain.toString());
        for (int i = 0, start = 0; i < inPlain.length(); i++) {
            int end = starts.nextSetBit(start + 1);
            found.set(start, end, inPlain.get(i));
            start = end;
        }
        return found;
    }
}
