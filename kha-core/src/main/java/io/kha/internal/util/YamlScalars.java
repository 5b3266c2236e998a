package io.kha.internal.util;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values that kubectl and Helm give to YAML's scalars: YAML 1.1 with {@code y}, {@code n} and {@code 0o17}, but without dates and
 * numbers in base 60, such as {@code 12:30}. A whole number has the smallest type that holds it. What JSON cannot have is an {@link
 * IllegalArgumentException}.
 */
final class YamlScalars {
    static final Set<String> TAGS =
            Set.of("!", "!!str", "!!timestamp", "!!merge", "!!binary", "!!int", "!!float", "!!bool", "!!null");

    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final Pattern WHOLE =
            Pattern.compile("([-+]?)(?:0x([0-9a-f]+)|0o?([0-7]+)|0b([01]+)|(0|[1-9][0-9]*))");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)(e[-+]?[0-9]+)?");
    private static final Pattern FRACTION = Pattern.compile("\\.[0-9]+(_[0-9]+)*([eE][-+]?[0-9]+)?");
    private static final int[] RADIX_OF_GROUP = {16, 8, 2, 10};
    private static final int LONGEST = 1000;

    private YamlScalars() {}

    /** The value of a text without quotes or a tag. */
    static @Nullable Object plain(String text) {
        if (NULL.contains(text)) {
            return null;
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return TRUE.contains(text);
        }
        if ("+-.0123456789".indexOf(text.charAt(0)) < 0 || text.length() > LONGEST) {
            return text;
        }
        if (NOT_FINITE.matcher(text).matches()) {
            throw new IllegalArgumentException("JSON has no number " + text + "; put it in quotes if it is a text");
        }
        return text.startsWith(".") && !FRACTION.matcher(text).matches() ? text : numberOrText(text);
    }

    private static Object numberOrText(String text) {
        var digits = text.replace("_", "").toLowerCase(Locale.ROOT);
        double decimal = DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        var whole = WHOLE.matcher(digits);
        for (int i = 0; whole.matches() && i < RADIX_OF_GROUP.length; i++) {
            if (whole.group(i + 2) != null) {
                var number = new BigInteger(whole.group(1) + whole.group(i + 2), RADIX_OF_GROUP[i]);
                if (number.bitLength() < Long.SIZE) {
                    return number.bitLength() < Integer.SIZE ? (Object) number.intValue() : (Object) number.longValue();
                }
                boolean unsigned = whole.group(1).isEmpty() && number.bitLength() == Long.SIZE;
                if (unsigned || (RADIX_OF_GROUP[i] == 10 && Double.isFinite(decimal))) {
                    return number;
                }
            }
        }
        return Double.isFinite(decimal) ? decimal : text;
    }

    /** After a tag that says nothing else, a value is a text. */
    static @Nullable Object tagged(String tag, String text) {
        if (tag.equals("!!binary")) {
            try {
                return new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("the value after !!binary is not base64", e);
            }
        }
        var value = tag.matches("!!(int|float|bool|null)") ? plain(text) : text;
        boolean fits = switch (tag) {
            case "!!int" -> value instanceof Number && !(value instanceof Double);
            case "!!float" -> value instanceof Number;
            case "!!bool" -> value instanceof Boolean;
            case "!!null" -> value == null;
            default -> true;
        };
        if (!fits) {
            throw new IllegalArgumentException("the value after " + tag + " is of another type");
        }
        return value;
    }

    /** The text that a key becomes. A decimal is written as Go writes a float of 32 bits. */
    static String key(@Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof List) {
            throw new IllegalArgumentException(
                    "a key is empty, a list or a mapping; if {{ }} is left from a template, fill in the value");
        }
        if (!(value instanceof Double decimal) || Float.isInfinite(decimal.floatValue())) {
            return value.toString();
        }
        var digits = new BigDecimal(Float.toString(decimal.floatValue())).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        return exponent < -4 || exponent > 5
                ? String.format(Locale.ROOT, "%." + (digits.precision() - 1) + "e", digits)
                : digits.toPlainString();
    }
}
