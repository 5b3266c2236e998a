package io.kha.internal.util;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Amounts of a resource as Kubernetes writes them: {@code 200m}, {@code 0.5}, {@code 170Mi}. */
public final class Quantities {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,9})?)(?:([KMGTP])i|([mkMGTP])|[eE]([+-]?[0-9]{1,2}))?");

    private Quantities() {}

    /** The amount in cores or bytes, without trailing zeros; empty for other text. */
    public static Optional<BigDecimal> amount(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var amount = new BigDecimal(parts.group(1));
        if (parts.group(2) != null) {
            amount = amount.multiply(BigDecimal.valueOf(1024).pow("KMGTP".indexOf(parts.group(2)) + 1));
        } else if (parts.group(3) != null) {
            amount = amount.scaleByPowerOfTen(3 * ("m kMGTP".indexOf(parts.group(3)) - 1));
        } else if (parts.group(4) != null) {
            amount = amount.scaleByPowerOfTen(Integer.parseInt(parts.group(4)));
        }
        return Optional.of(amount.stripTrailingZeros());
    }

    /** Whether both are amounts, and the first is the larger one. */
    public static boolean exceeds(String first, String second) {
        return amount(first)
                .flatMap(a -> amount(second).filter(b -> a.compareTo(b) > 0))
                .isPresent();
    }
}
