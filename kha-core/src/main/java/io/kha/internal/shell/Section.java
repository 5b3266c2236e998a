package io.kha.internal.shell;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * A part of a script's output: a marked line, and the bytes up to the next marked line.
 *
 * @param tag the first word of the line
 * @param rest the rest of the line
 * @param body the bytes that follow, up to a limit
 */
record Section(String tag, String rest, byte[] body) {
    /** Tags without a body, which are handled at once. */
    private static final Set<String> BARE =
            Set.of("begin", "end", "fail", "b", "d", "t", "h", "epoch", "held", "passed", "busy");

    boolean bare() {
        return BARE.contains(tag);
    }

    /** About how much memory the section takes, even without a body. */
    int size() {
        return 100 + rest.length() + body.length;
    }

    /** The rest of the line as a number, or -1. */
    int number() {
        try {
            return Integer.parseInt(rest);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    /** The body as text; bytes that are not UTF-8 are replaced. */
    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }
}
