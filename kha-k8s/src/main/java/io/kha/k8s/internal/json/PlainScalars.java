package io.kha.k8s.internal.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The type of a YAML value without quotes, as kubectl decides it. That is YAML 1.1 with {@code y} and {@code n} and with {@code 0o17}, but
 * without dates and without numbers in base 60, such as {@code 12:30}.
 */
final class PlainScalars {
    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final Pattern WHOLE =
            Pattern.compile("([-+]?)(?:0x([0-9a-f]+)|0o?([0-7]+)|0b([01]+)|(0|[1-9][0-9]*))");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)(e[-+]?[0-9]+)?");
    private static final int[] RADIX_OF_GROUP = {16, 8, 2, 10};
    private static final int LONGEST = 1000;

    private PlainScalars() {}

    /** Whether a value is infinity or not a number, which JSON does not have. */
    static boolean isNotFinite(String text) {
        return NOT_FINITE.matcher(text).matches();
    }

    static JsonElement of(String text) {
        if (NULL.contains(text)) {
            return JsonNull.INSTANCE;
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return new JsonPrimitive(TRUE.contains(text));
        }
        if ("+-.0123456789".indexOf(text.charAt(0)) < 0 || text.length() > LONGEST) {
            return new JsonPrimitive(text);
        }
        var digits = text.replace("_", "").toLowerCase(Locale.ROOT);
        var whole = WHOLE.matcher(digits);
        for (int i = 0; whole.matches() && i < RADIX_OF_GROUP.length; i++) {
            if (whole.group(i + 2) != null) {
                var number = new BigInteger(whole.group(1) + whole.group(i + 2), RADIX_OF_GROUP[i]);
                if (number.bitLength() < Long.SIZE) {
                    return new JsonPrimitive(number.longValue());
                }
            }
        }
        double decimal = DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        if (!Double.isFinite(decimal)) {
            return new JsonPrimitive(text);
        }
        // kubectl sends 2.0 as 2, which the API takes for a field of whole numbers
        return decimal == Math.rint(decimal) && Math.abs(decimal) < 1e21
                ? new JsonPrimitive(BigDecimal.valueOf(decimal).toBigInteger())
                : new JsonPrimitive(decimal);
    }
}
