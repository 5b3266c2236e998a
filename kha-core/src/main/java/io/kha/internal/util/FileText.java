package io.kha.internal.util;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The text of a host's file, in UTF-8. Bytes that are none, as of a file in Latin-1, are single surrogates in it, and the same bytes when it
 * is written again: lines of others stay as they are.
 */
public final class FileText {
    private static final int BYTES = 0xdc00;

    private FileText() {}

    /** The text that these bytes are. */
    public static String of(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(bytes.length);
        var decoder = StandardCharsets.UTF_8.newDecoder();
        for (var end = decoder.decode(in, out, true); end.isError(); end = decoder.decode(in, out, true)) {
            for (int i = 0; i < end.length(); i++) {
                out.put((char) (BYTES | in.get() & 0xff));
            }
        }
        return out.flip().toString();
    }

    /** The bytes that a text is. */
    public static byte[] bytes(String text) {
        var plain = text.getBytes(StandardCharsets.UTF_8);
        if (new String(plain, StandardCharsets.UTF_8).equals(text)) { // it has no single surrogate
            return plain;
        }
        var bytes = new ByteArrayOutputStream();
        text.codePoints().forEach(c -> {
            if (isByte(c)) {
                bytes.write(c);
            } else {
                bytes.writeBytes(Character.toString(c).getBytes(StandardCharsets.UTF_8));
            }
        });
        return bytes.toByteArray();
    }

    private static boolean isByte(int codePoint) {
        return codePoint >= (BYTES | 0x80) && codePoint <= (BYTES | 0xff);
    }
}
