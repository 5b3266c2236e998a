package io.kha.internal.util;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** UTF-8 text in base64, as Secrets, kubeconfigs and HTTP credentials have it. */
public final class Base64Text {
    private Base64Text() {}

    public static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Throws {@link IllegalArgumentException} if the text is not base64. */
    public static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
