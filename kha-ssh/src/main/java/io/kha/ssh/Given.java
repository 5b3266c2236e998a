package io.kha.ssh;

import io.kha.Secret;
import java.time.Duration;
import java.util.Arrays;

/** Checks and trims the values that callers give to {@link Ssh}. */
final class Given {
    private Given() {}

    static String name(String of, String typed) {
        String name = typed.strip();
        if (name.isBlank() || name.chars().anyMatch(c -> c <= ' ' || c == 127)) {
            throw new IllegalArgumentException("the name of a " + of + " was expected, not '" + name + "'");
        }
        return name;
    }

    /** A secret without the line end of the file or the program that it comes from. */
    static Secret line(Secret typed) {
        byte[] bytes = typed.reveal();
        int end = bytes.length;
        while (end > 0 && (bytes[end - 1] == '\n' || bytes[end - 1] == '\r')) {
            end--;
        }
        return Secret.of(Arrays.copyOf(bytes, end));
    }

    static Duration positive(Duration d) {
        if (d.toSeconds() < 1) {
            throw new IllegalArgumentException("a time of at least a second was expected, not " + d.toMillis() + " ms");
        }
        return d;
    }
}
