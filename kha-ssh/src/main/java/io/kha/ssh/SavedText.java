package io.kha.ssh;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file, however a program saved it: with a byte order mark, or in UTF-16 as PowerShell's {@code >} does. */
final class SavedText {
    private static final int LONGEST_LINE = 256 << 10;

    /** @param mark the length of the byte order mark */
    private record Encoding(int mark, Charset charset) {}

    /** Takes a line, whose numbers begin at 1. */
    interface LineReader {
        void read(int number, String line) throws IOException;
    }

    private SavedText() {}

    /** Reads a file of keys. The limit, in MiB, is for a wrong path; a device or a pipe tells no size. */
    static String read(Path file, int limit) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes((limit << 20) + 1);
            requireWithin(bytes.length, limit);
            return of(bytes);
        }
    }

    /** Reads the lines that are not empty one by one, since many connections read the same file at once. */
    static void lines(Path file, int limit, LineReader reader) throws IOException {
        requireWithin(Files.size(file), limit);
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(4);
            var encoding = encoding(bytes);
            var line = new StringBuilder();
            int number = 1;
            for (long size = 0; bytes.length > 0; size += bytes.length, bytes = in.readNBytes(8192)) {
                requireWithin(size, limit);
                var text = text(bytes, size == 0 ? encoding.mark : 0, encoding.charset);
                int from = 0;
                for (int end; (end = text.indexOf('\n', from)) >= 0; from = end + 1, number++) {
                    flush(line.append(text, from, end), number, reader);
                }
                if (line.append(text, from, text.length()).length() > LONGEST_LINE) {
                    throw new IOException("line " + number + " is longer than " + (LONGEST_LINE >> 10) + " KiB");
                }
            }
            flush(line, number, reader);
        } catch (AccessDeniedException e) {
            throw new IOException("the user who runs kha may not read the file", e);
        }
    }

    private static void flush(StringBuilder line, int number, LineReader reader) throws IOException {
        if (!line.isEmpty()) {
            reader.read(number, line.toString());
            line.setLength(0);
        }
    }

    private static void requireWithin(long size, int limit) throws IOException {
        if (size > (long) limit << 20) {
            throw new IOException("the file is larger than " + limit + " MiB");
        }
    }

    /** Where the text is not UTF-16, each byte becomes a character, so that those which are not ASCII can be had back as they were. */
    static String of(byte[] bytes) {
        var encoding = encoding(bytes);
        return text(bytes, encoding.mark, encoding.charset);
    }

    private static Encoding encoding(byte[] bytes) {
        if (starts(bytes, 0xef, 0xbb, 0xbf)) {
            return new Encoding(3, StandardCharsets.ISO_8859_1);
        }
        if (starts(bytes, 0xff, 0xfe)) {
            return new Encoding(2, StandardCharsets.UTF_16LE);
        }
        if (starts(bytes, 0xfe, 0xff)) {
            return new Encoding(2, StandardCharsets.UTF_16BE);
        }
        boolean wide = bytes.length > 3 && bytes.length % 2 == 0; // and without a mark: every other byte is 0
        if (wide && bytes[1] == 0 && bytes[3] == 0 && bytes[0] != 0) {
            return new Encoding(0, StandardCharsets.UTF_16LE);
        }
        if (wide && bytes[0] == 0 && bytes[2] == 0 && bytes[1] != 0) {
            return new Encoding(0, StandardCharsets.UTF_16BE);
        }
        return new Encoding(0, StandardCharsets.ISO_8859_1);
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
