package io.kha.internal.util;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Converts CRLF to LF, so that hosts and digests get the same bytes from a checkout on any system. */
public final class LineEndings {
    /** All CRs before an LF, so that a second conversion changes nothing. The lookbehind keeps the search linear. */
    private static final Pattern CRLF = Pattern.compile("(?<!\r)\r++\n");

    private static final Pattern CRLF_SHEBANG = Pattern.compile("#![^\r\n]*+\r++\n");

    /** A CR inside a line, and the control characters that Git does not count as printable. */
    private static final Pattern BINARY = Pattern.compile("\r(?![\r\n])|[\\p{Cntrl}&&[^\r\n\t\f\\x08\\e]]");

    private LineEndings() {}

    public static String toLf(String text) {
        return text.indexOf('\r') < 0 ? text : CRLF.matcher(text).replaceAll("\n");
    }

    /** Converts UTF-8 text, and returns any other content as it is. */
    public static byte[] toLf(byte[] content) {
        return isCrlfText(content) ? toLf(decoded(content)).getBytes(StandardCharsets.UTF_8) : content;
    }

    /** Converts only a script that Linux could not start otherwise. */
    public static String scriptToLf(String text) {
        return CRLF_SHEBANG.matcher(text).lookingAt() ? toLf(text) : text;
    }

    /** The same for content that may be binary. */
    public static byte[] scriptToLf(byte[] content) {
        return isCrlfScript(content) ? toLf(content) : content;
    }

    /** Whether Linux would take a CR as part of the {@code #!} line. */
    public static boolean isCrlfScript(byte[] content) {
        return CRLF_SHEBANG.matcher(decoded(content)).lookingAt();
    }

    /** Whether the content is UTF-8 text with at least one CRLF. */
    public static boolean isCrlfText(byte[] content) {
        var text = decoded(content);
        return text.contains("\r\n")
                && !BINARY.matcher(text).find()
                && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), content);
    }

    private static String decoded(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }
}
