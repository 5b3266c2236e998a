package io.kha.internal.util;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Text inside a URL. */
public final class Urls {
    private Urls() {}

    /** Any text as one part of a path or a login, where a plus is not a space. */
    public static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
