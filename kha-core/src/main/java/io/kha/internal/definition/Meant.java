package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.internal.util.YesNo;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Remedies for values that cannot be read. People copy remedies, so one has either the author's own value in the right form, or only a
 * description of the form: never another value.
 */
final class Meant {
    static final Remedies REMOVE = KeyEdits.remove("the key if you do not want this setting");

    private static final int LONGEST = 100;
    private static final Pattern NUMBER = Pattern.compile("[+/:]?0*([0-9]{1,9})([.,]00?|/tcp)?");
    private static final Pattern AMOUNT = Pattern.compile(" *([0-9]{1,9}(?:\\.[0-9]{1,2})?) *([a-zA-Z]+),?");

    /** Without a capital M and without months, whose length is open. */
    private static final Map<String, Duration> UNITS = Map.of(
            "(?i)s|secs?|seconds?", Duration.ofSeconds(1),
            "m|(?i:mins?|minutes?)", Duration.ofMinutes(1),
            "(?i)h|hrs?|hours?", Duration.ofHours(1),
            "(?i)d|days?", Duration.ofDays(1),
            "(?i)w|weeks?", Duration.ofDays(7),
            "(?i)y|yrs?|years?", Duration.ofDays(365));

    private Meant() {}

    /** The text of a value that a remedy may repeat; empty for a list, a mapping, a key or a long text. */
    static String text(Value value) {
        return value instanceof Value.Scalar scalar
                        && !value.isEmpty()
                        && scalar.text().length() < LONGEST
                        && !ValueNames.isPem(scalar.text())
                ? Shown.plain(scalar.text().strip())
                : "";
    }

    static boolean declines(Value value) {
        return YesNo.declines(text(value));
    }

    /**
     * Tells to write something in place of a value. The edit has the value only if that is exact.
     *
     * @param example has the key, which is left out where the value is an item of a list or stands for a whole mapping
     */
    static Remedies write(Value value, String example, Correction correction) {
        var instead = correction.text();
        var key = example.substring(0, Math.max(0, example.indexOf(": ")));
        var words = "write " + (!key.isEmpty() && value.where().endsWith(key) ? key + ": " : "") + instead;
        boolean exact = correction.exact() && YamlTrees.ifReadable(instead).size() == 1;
        return KeyEdits.setYaml(KeyEdits.HERE, exact ? instead : "...").as(words);
    }

    static Remedies write(Value value, String example, String yaml) {
        return write(value, example, Correction.of(yaml));
    }

    /** For a text that may be the path of a file with the wanted content. */
    static Remedies file(Value.Scalar value) {
        return write(value, "", "{file: " + Shown.plain(value.text()) + "}").and(" if this is a file");
    }

    /** Other installers switch kube-proxy off by its name. */
    static Optional<Remedies> noKubeProxy(Value value) {
        return declines(value)
                ? Optional.of(KeyEdits.remove("the key, and write serviceProxy: none at the top level", value.where())
                        .and(KeyEdits.set("serviceProxy", "none")))
                : Optional.empty();
    }

    static Optional<String> truth(String text) {
        return YesNo.isYes(text) || YesNo.isNo(text)
                ? Optional.of(String.valueOf(YesNo.isYes(text)))
                : Optional.empty();
    }

    static Optional<String> number(String text) {
        var number = NUMBER.matcher(text.replace("_", ""));
        return number.matches() ? Optional.of(number.group(1)) : Optional.empty();
    }

    /** Returns {@code 90m} as {@code 1h30m} for {@code 1.5 hours}, and every choice for a number without a unit. */
    static Optional<Correction> time(String text) {
        if (text.matches("[1-9][0-9]*")) {
            return Optional.of(Correction.choice(
                    "%1$ss for seconds, %1$sm for minutes, %1$sh for hours or %1$sd for days".formatted(text)));
        }
        var sum = Duration.ZERO;
        var amount = AMOUNT.matcher(text);
        for (int at = 0; at < text.length(); at = amount.end()) {
            if (!amount.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            }
            var unit = UNITS.entrySet().stream()
                    .filter(each -> amount.group(2).matches(each.getKey()))
                    .findFirst();
            if (unit.isEmpty()) {
                return Optional.empty();
            }
            long hundredths = new BigDecimal(amount.group(1)).movePointRight(2).longValueExact();
            sum = sum.plus(unit.get().getValue().multipliedBy(hundredths).dividedBy(100));
        }
        return sum.isZero() ? Optional.empty() : Optional.of(Correction.of(Shown.time(sum)));
    }
}
