package io.kha.internal.pki;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes PEM as in RFC 7468. Reading is strict: labels must match, lines have 64 characters of base64 except the last, and
 * nothing else stands between them. As in the RFC, text outside of the blocks, CRLF and a missing last line end are accepted.
 */
final class Pem {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";

    private Pem() {}

    /** A PEM block. */
    record Block(String label, byte[] der) {
        @Override
        public boolean equals(Object o) {
            return o instanceof Block b && label.equals(b.label) && Arrays.equals(der, b.der);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(der);
        }

        @Override
        public String toString() {
            return label;
        }
    }

    static String write(String label, byte[] der) {
        var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return BEGIN + label + DASHES + "\n" + lines + "\n" + END + label + DASHES + "\n";
    }

    /** All blocks of a text, in order. */
    static List<Block> read(String text) {
        var blocks = new ArrayList<Block>();
        @Nullable String label = null;
        var base64 = new StringBuilder();
        var last = false;
        var number = 0;
        for (var line : text.lines().toList()) {
            number++;
            if (line.startsWith(BEGIN)) {
                if (label != null || !line.endsWith(DASHES) || line.length() <= BEGIN.length() + DASHES.length()) {
                    throw bad(number, "an unexpected BEGIN line");
                }
                label = line.substring(BEGIN.length(), line.length() - DASHES.length());
                base64.setLength(0);
                last = false;
            } else if (line.startsWith(END)) {
                if (label == null || !line.equals(END + label + DASHES)) {
                    throw bad(number, "an END line without its BEGIN line");
                }
                blocks.add(new Block(label, decode(base64.toString(), number)));
                label = null;
            } else if (label != null) {
                if (last || line.isEmpty() || line.length() > 64 || line.length() % 4 != 0) {
                    throw bad(number, "a line that is not base64");
                }
                last = line.length() < 64 || line.endsWith("=");
                base64.append(line);
            }
        }
        if (label != null) {
            throw bad(number, "a missing END line");
        }
        return blocks;
    }

    private static byte[] decode(String base64, int line) {
        try {
            if (!base64.isEmpty()) {
                return Base64.getDecoder().decode(base64);
            }
        } catch (IllegalArgumentException _) {
            throw bad(line, "a block that is not base64");
        }
        throw bad(line, "an empty block");
    }

    private static BadPemException bad(int line, String what) {
        return new BadPemException("malformed PEM: " + what + " at line " + line);
    }
}
