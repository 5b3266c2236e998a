package io.kha.ssh;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file, however a program saved it: with a byte order mark, or in UTF-16 as PowerShell's {@code >} does. */
final class SavedText {
    private SavedText() {}

    /** Reads a file of keys. The limit, in MiB, is for a wrong path. */
    static String read(Path file, int limit) throws IOException {
        if (Files.size(file) > (long) limit << 20) {
            throw new IOException("the file is larger than " + limit + " MiB");
        }
        return of(Files.readAllBytes(file));
    }

    /** Where the text is not UTF-16, each byte becomes a character, so that those which are not ASCII can be had back as they were. */
    static String of(byte[] bytes) {
        if (starts(bytes, 0xef, 0xbb, 0xbf)) {
            return text(bytes, 3, StandardCharsets.ISO_8859_1);
        }
        if (starts(bytes, 0xff, 0xfe)) {
            return text(bytes, 2, StandardCharsets.UTF_16LE);
        }
        if (starts(bytes, 0xfe, 0xff)) {
            return text(bytes, 2, StandardCharsets.UTF_16BE);
        }
        boolean wide = bytes.length > 3 && bytes.length % 2 == 0; // and without a mark: every other byte is 0
        if (wide && bytes[1] == 0 && bytes[3] == 0 && bytes[0] != 0) {
            return text(bytes, 0, StandardCharsets.UTF_16LE);
        }
        if (wide && bytes[0] == 0 && bytes[2] == 0 && bytes[1] != 0) {
            return text(bytes, 0, StandardCharsets.UTF_16BE);
        }
        return text(bytes, 0, StandardCharsets.ISO_8859_1);
    }

    private static boolean starts(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xff) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    private static String text(byte[] bytes, int from, Charset charset) {
        return new String(bytes, from, bytes.length - from, charset);
    }
}
