package io.kha.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The public half of a key in a file, by which an agent knows the key. No passphrase is needed for it. */
final class PublicHalf {
    private static final Pattern LINE = Pattern.compile("^\\s*((?:ssh|ecdsa|sk)-\\S+)\\s+([A-Za-z0-9+/]+=*)");

    private PublicHalf() {}

    /** The public half in a file, or else in the one beside it that ends in {@code .pub}; null when neither has one. */
    static @Nullable HostKey of(Path path) {
        HostKey half = in(path);
        return half == null ? in(Path.of(path + ".pub")) : half;
    }

    /** The certificate beside a key's file, where OpenSSH looks for it; null when there is none. */
    static @Nullable HostKey certificate(Path path) {
        return in(Path.of(path + "-cert.pub"));
    }

    private static @Nullable HostKey in(Path file) {
        try {
            return in(SavedText.read(file, 1));
        } catch (IOException _) {
            return null; // who reads the private half says why
        }
    }

    /** The public half that a text is or has; null when it has none that can be read without a passphrase. */
    static @Nullable HostKey in(String text) {
        Matcher line = LINE.matcher(text);
        try {
            return line.find()
                    ? new HostKey(line.group(1), line.group(2))
                    : KeyText.in(text).half();
        } catch (IllegalArgumentException _) {
            return null; // likewise
        }
    }
}
