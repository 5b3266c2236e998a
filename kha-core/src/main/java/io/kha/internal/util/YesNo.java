package io.kha.internal.util;

import java.util.regex.Pattern;

/** The words that people write for yes and for no. */
public final class YesNo {
    private static final Pattern YES = Pattern.compile("(?i)true|yes|y|on|1");
    private static final Pattern NO = Pattern.compile("(?i)false|no|n|off|0");
    private static final Pattern NOTHING = Pattern.compile("(?i)none|never|disabled?|skip|null|nil");

    private YesNo() {}

    public static boolean isYes(String text) {
        return YES.matcher(text.strip()).matches();
    }

    public static boolean isNo(String text) {
        return NO.matcher(text.strip()).matches();
    }

    /** Whether a text says that a setting is not wanted. For a switch, {@code firewallOff: disabled} may mean either. */
    public static boolean declines(String text) {
        return isNo(text) || NOTHING.matcher(text.strip()).matches();
    }
}
