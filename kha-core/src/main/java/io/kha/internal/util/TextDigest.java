package io.kha.internal.util;

import io.kha.transport.Digests;
import java.nio.charset.StandardCharsets;

/** The SHA-256 digest of a text in UTF-8, in lower-case hex. */
public final class TextDigest {
    private TextDigest() {}

    public static String of(String text) {
        return Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
