package io.kha.internal.pki;

import io.kha.Secret;
import io.kha.internal.util.GivenText;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Cleans up PEM that people edited or copied: a byte-order mark, blanks around lines, lines of another length, or one long line with
 * spaces or {@code \n} for line ends. Programs on the hosts do not read such text.
 */
public final class PemText {
    // A run of blanks is tried only from its start, or a long one takes minutes.
    private static final Pattern BLOCK = Pattern.compile(
            "(?:(?<![ \\t])[ \\t]++)?-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----\\s*");
    private static final int WIDTH = 64;

    private PemText() {}

    /** Rewrites the blocks of a text as in RFC 7468; returns a clean text unchanged. */
    public static String of(String given) {
        var text = GivenText.unmarked(given);
        if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) {
            text = text.replace("\\r", "").replace("\\n", "\n");
        }
        return text.equals(given) && isPlain(given)
                ? given
                : BLOCK.matcher(text).replaceAll(PemText::plain);
    }

    /** Rewrites a key in the same way. */
    public static Secret of(Secret given) {
        var text = GivenText.of(given.reveal());
        var plain = of(text);
        return plain.equals(given.revealText()) ? given : Secret.of(plain);
    }

    private static boolean isPlain(String text) {
        try {
            return Pem.read(text).size() == text.split("-----BEGIN ", -1).length - 1;
        } catch (BadPemException _) {
            return false;
        }
    }

    private static String plain(MatchResult block) {
        var base64 = block.group(2).replaceAll("\\s+", "");
        var lines = new StringBuilder("-----BEGIN " + block.group(1) + "-----\n");
        for (int i = 0; i < base64.length(); i += WIDTH) {
            lines.append(base64, i, Math.min(base64.length(), i + WIDTH)).append('\n');
        }
        return lines + "-----END " + block.group(1) + "-----\n";
    }
}
