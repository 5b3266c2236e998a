package io.kha.internal.util;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Logins in URLs and in the files of package repositories. What a definition refuses is fixed here, while {@link SecretRule} may grow. */
public final class Logins {
    /** The login in a URL, as the first group. Images have an {@code @} before their digest. */
    public static final Pattern IN_ADDRESS = Pattern.compile("(?<=://)([^/\\s\"']+)(?=@(?!sha256:))");

    private static final Pattern SETTING = Pattern.compile(
            "(?i)(\\b(?:auth_pass[ \\t]|(?:[\\w-]*passw(?:or)?d|authorization|identitytoken|(?<!cert-)auth)[\"']?[ \\t]*[=:])[ \\t]*)\\S.*");

    private Logins() {}

    /** Whether a text has one. */
    public static boolean in(String text) {
        return IN_ADDRESS.matcher(text).find() || SETTING.matcher(text).find();
    }

    /** The passwords of a text. In a URL, a login without a colon is a token, and escapes stand for what a password really has. */
    public static List<String> passwords(String text) {
        var found = new ArrayList<String>();
        IN_ADDRESS.matcher(text).results().forEach(login -> {
            var password = login.group().substring(login.group().indexOf(':') + 1);
            found.add(password);
            found.add(URLDecoder.decode(
                    password.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8));
        });
        SETTING.matcher(text).results().forEach(it -> found.add(text.substring(it.end(1), it.end())));
        return found;
    }

    /** A URL, or a text with URLs, without their logins. */
    public static String masked(String text) {
        return IN_ADDRESS.matcher(text).replaceAll(SecretRule.MASK);
    }
}
