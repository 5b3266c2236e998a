package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads and writes fields of a Kubernetes document, such as KubeletConfiguration. Unquoted values have a type here. Values whose type differs
 * between YAML versions are refused.
 */
final class FieldsCodec implements Codec<Map<String, Object>> {
    static final Codec<Map<String, Object>> CODEC = new FieldsCodec();

    private static final Pattern WHOLE = Pattern.compile("[-+]?(0|[1-9][0-9]*)");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(0|[1-9][0-9]*)?(\\.[0-9]*)?([eE][-+]?[0-9]+)?");

    /** Text that {@link #DECIMAL} matches too, such as {@code e2}. */
    private static final Pattern NO_DIGITS = Pattern.compile("[-+]?\\.?([eE].*)?");

    private static final Pattern TRUTH = Pattern.compile("(?i)y|n|yes|no|on|off|true|false");
    private static final Pattern ODD_NUMBER =
            Pattern.compile("[-+]?(0[0-9_]+|0[xob][0-9a-fA-F_]+|[0-9][0-9_]*_[0-9_]*)");

    private static final int LONGEST_NUMBER = 400; // more digits than any double has

    private FieldsCodec() {}

    @Override
    public Optional<Map<String, Object>> read(Value value, String example, ReadContext context) {
        if (value.isEmpty()) {
            return Optional.of(Map.of());
        }
        if (value instanceof Value.Fields fields) {
            return Optional.of(mapping(fields, context));
        }
        context.error(value, ValueNames.what(value) + " is not a mapping", MapCodec.remedy(value, false));
        return Optional.empty();
    }

    private static Map<String, Object> mapping(Value.Fields given, ReadContext context) {
        var fields = new LinkedHashMap<String, Object>();
        given.fields().forEach((name, each) -> node(each, context).ifPresent(node -> fields.put(name, node)));
        return fields;
    }

    private static Optional<Object> node(Value value, ReadContext context) {
        return switch (value) {
            case Value.Fields fields -> Optional.of(mapping(fields, context));
            case Value.Items list -> {
                var items = new ArrayList<Object>();
                list.items().forEach(each -> node(each, context).ifPresent(items::add));
                yield Optional.of(items);
            }
            case Value.Scalar scalar
            when scalar.isEmpty() -> {
                context.error(
                        value, "the value is missing", Remedies.either("write a value", KeyEdits.remove("the field")));
                yield Optional.empty();
            }
            case Value.Scalar scalar -> scalar.plain() ? typed(scalar, context) : Optional.of(scalar.text());
        };
    }

    /** Whether all YAML versions read the text, without quotes, as text. */
    static boolean isText(String text) {
        return !TRUTH.matcher(text).matches()
                && !YamlReader.CURLY_QUOTES.matcher(text).matches()
                && !ODD_NUMBER.matcher(text).matches()
                && !DECIMAL.matcher(text).matches();
    }

    private static Optional<Object> typed(Value.Scalar scalar, ReadContext context) {
        var text = scalar.text();
        var truth = Scalars.truth(text);
        if (truth.isPresent()) {
            return Optional.of(truth.get());
        }
        if (TRUTH.matcher(text).matches()) {
            return unclear(scalar, Meant.write(scalar, "", Meant.truth(text).orElseThrow()), context);
        }
        if (ODD_NUMBER.matcher(text).matches()) {
            return unclear(scalar, Remedies.of("write a decimal number"), context);
        }
        if (text.length() <= LONGEST_NUMBER && WHOLE.matcher(text).matches()) {
            return Optional.of(new BigInteger(text));
        }
        if (!DECIMAL.matcher(text).matches() || NO_DIGITS.matcher(text).matches()) {
            return Optional.of(text);
        }
        var number = Double.valueOf(text);
        if (number.isInfinite()) {
            context.error(scalar, Shown.plain(text) + " is too large for a number", "write a smaller number");
            return Optional.empty();
        }
        return Optional.of(number);
    }

    private static Optional<Object> unclear(Value.Scalar scalar, Remedies typed, ReadContext context) {
        var text = Shown.plain(scalar.text());
        var quoted = KeyEdits.write(text).as("\"" + text + "\" if text is meant");
        context.error(scalar, text + " is ambiguous in YAML", Remedies.either(typed, quoted));
        return Optional.empty();
    }

    @Override
    public Object write(Map<String, Object> fields, String where, SecretReferences references) {
        return fields;
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("type", List.of("object", "null"));
    }
}
