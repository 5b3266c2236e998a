package io.kha.internal.util;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Prepares values for messages: in quotes, with control characters escaped, and long ones cut. */
public final class Shown {
    /** Separates the parts of a step's reason that get a line each in a diff. The reason itself is one line. */
    public static final String BREAK = ";  ";

    private static final int LIMIT = 200;

    private static final Pattern PASSWORD = Pattern.compile("((?<![^\\s/=])[^\\s/=:@]+:)(?!//)\\S+(?=@(?!sha256:))");

    private Shown() {}

    /** A value in quotes. */
    public static String quoted(String value) {
        return '"' + plain(value) + '"';
    }

    /** A value without quotes, and without the password of {@code user:password@host}. */
    public static String plain(String given) {
        return cut(given, LIMIT);
    }

    /** The same for the reason why a file cannot be had, which may name a long address and end with a remedy. */
    public static String reason(String given) {
        return cut(given, 5 * LIMIT);
    }

    private static String cut(String given, int limit) {
        var value = given.indexOf('@') < 0 ? given : withoutPassword(given);
        if (value.codePointCount(0, value.length()) <= limit) {
            return visible(value);
        }
        return visible(value.substring(0, value.offsetByCodePoints(0, limit))) + "...";
    }

    /** People put a login in front of any address. Only the part that is shown is searched, with room for a long password. */
    private static String withoutPassword(String value) {
        return PASSWORD.matcher(value.substring(0, Math.min(value.length(), 20 * LIMIT)))
                .replaceAll("$1******");
    }

    /** Escapes control characters. */
    public static String visible(String value) {
        return escaped(value, "");
    }

    /** Returns an immutable list with each text made {@link #visible}. */
    public static List<String> allVisible(List<String> values) {
        return values.stream().map(Shown::visible).toList();
    }

    /** Returns a count with its noun, such as {@code 1 host} or {@code 2 hosts}. */
    public static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a time in seconds with one decimal. */
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }

    /** Escapes control characters except tabs. */
    public static String line(String value) {
        return escaped(value, "\t");
    }

    /** Escapes control characters except line ends and tabs. */
    public static String lines(String value) {
        return escaped(value, "\n\t");
    }

    /** Appends an empty line, a title, and the lines indented below it; nothing if there are no lines. */
    public static void section(StringBuilder text, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append('\n').append(title).append(":\n");
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        }
    }

    private static boolean isPlain(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) < ' ' || value.charAt(i) >= 0x7f) {
                return false;
            }
        }
        return true;
    }

    private static String escaped(String value, String kept) {
        if (isPlain(value)) {
            return value; // the usual case
        }
        var out = new StringBuilder();
        value.codePoints().forEach(c -> {
            if (isControl(c) && kept.indexOf(c) < 0) {
                out.append(String.format("\\u%04x", c));
            } else {
                out.appendCodePoint(c);
            }
        });
        return out.toString();
    }

    /** Whether a character could break a line, move a cursor, reorder text, or is no character at all. */
    public static boolean isControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }

    /** A duration as a definition has it, such as {@code 1d12h}. */
    public static String time(Duration time) {
        if (time.isNegative() || time.isZero()) {
            return time.toSeconds() + "s";
        }
        var text = new StringBuilder();
        part(text, time.toDaysPart(), "d");
        part(text, time.toHoursPart(), "h");
        part(text, time.toMinutesPart(), "m");
        if (time.toNanosPart() > 0 || time.toSecondsPart() > 0) {
            text.append(Duration.ofSeconds(time.toSecondsPart(), time.toNanosPart())
                    .toString()
                    .substring(2)
                    .toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }

    private static void part(StringBuilder text, long count, String unit) {
        if (count > 0) {
            text.append(count).append(unit);
        }
    }
}
