package io.kha.internal.render;

import java.util.regex.Pattern;

/** Quotes values for systemd's unit files. */
final class SystemdText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@+\\[\\]-]+");

    private SystemdText() {}

    /** Quotes an argument of {@code ExecStart}, so that specifiers, variables and quotes have no effect. */
    static String argument(String value) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the argument contains a control character");
        }
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        var escaped = value.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("%", "%%")
                .replace("$", "$$");
        return '"' + escaped + '"';
    }

    /** Escapes a value for double quotes in an environment file. */
    static String value(String value) {
        return value.replaceAll("[\\\\\"`$]", "\\\\$0");
    }

    /** The same for one argument in a variable that {@code ExecStart} splits into words. */
    static String word(String argument) {
        return PLAIN.matcher(argument).matches()
                ? argument
                : value('"' + argument.replaceAll("[\\\\\"]", "\\\\$0") + '"');
    }
}
