package io.kha.internal.model;

import java.util.regex.Pattern;

/** Passwords that people have in the settings of package managers and container runtimes. */
public final class Logins {
    private static final String MASK = "******";
    private static final Pattern IN_ADDRESS = Pattern.compile("(://)[^/\\s\"']+@");
    private static final Pattern SETTING = Pattern.compile(
            "(?i)(\\b(?:auth_pass[ \\t]|(?:[\\w-]*passw(?:or)?d|authorization|identitytoken|(?<!cert-)auth)[\"']?[ \\t]*[=:])[ \\t]*)\\S.*");

    private Logins() {}

    /** Whether a text has one. */
    public static boolean in(String text) {
        return IN_ADDRESS.matcher(text).find() || SETTING.matcher(text).find();
    }

    /** The text without them. */
    public static String masked(String text) {
        var bare = IN_ADDRESS.matcher(text).replaceAll("$1" + MASK + "@");
        return SETTING.matcher(bare).replaceAll("$1" + MASK);
    }
}
