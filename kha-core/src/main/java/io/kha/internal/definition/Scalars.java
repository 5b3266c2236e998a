package io.kha.internal.definition;

import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import io.kha.internal.util.Spelling;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads and writes single values. The text of a value is never converted: {@code 1.30} is not 1.3, and {@code no} is text. */
final class Scalars {
    private static final Pattern WHOLE = Pattern.compile("-?(0|[1-9][0-9]{0,8})");
    private static final Pattern TIME = Pattern.compile("([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+(\\.[0-9]{1,9})?s)?");

    /** Text. Refuses {@code true} and {@code false}, which are mistakes here. */
    static final Codec<String> TEXT = new Scalar<>(
            "a string",
            Schema.of("type", List.of("string", "number")),
            (s, _) -> s.plain() && s.text().matches("true|false") ? Optional.empty() : Optional.of(s.text()),
            t -> t,
            _ -> Optional.empty());

    /** The value of a kernel setting, where a switch is 1 or 0. */
    static final Codec<String> SYSCTL = new Scalar<>(
            "a number or a string",
            TEXT.schema(),
            (s, _) -> Optional.of(s.text())
                    .filter(text -> !s.plain() || truth(text).isEmpty()),
            t -> t,
            text -> truth(text).map(on -> Correction.of(on ? "1" : "0")));

    /** Text that can be {@code true} or {@code false}, such as values of flags. */
    static final Codec<String> FLAG = new Scalar<>(
            "a single value",
            Schema.of("type", List.of("string", "number", "boolean")),
            (s, _) -> Optional.of(s.text()),
            t -> t,
            _ -> Optional.empty());

    static final Codec<Integer> NUMBER = new Scalar<>(
            "a whole number",
            Schema.of("type", List.of("integer", "string"), "pattern", "^" + WHOLE + "$"),
            (s, _) -> WHOLE.matcher(s.text()).matches() ? Optional.of(Integer.valueOf(s.text())) : Optional.empty(),
            n -> n,
            text -> Meant.number(text).map(Correction::of));

    /** {@code true} or {@code false}. */
    static final Codec<Boolean> SWITCH = new Scalar<>(
            "true or false",
            Schema.of("type", "boolean"),
            (s, _) -> truth(s.text()),
            on -> on,
            text -> Meant.truth(text).map(Correction::of));

    /** A path on this machine, relative to the document's folder. Written as an absolute path, because the reader may use another folder. */
    static final Codec<Path> PATH = new Scalar<>(
            "a path",
            Schema.of("type", "string"),
            Scalars::path,
            path -> path.toAbsolutePath().toString(),
            _ -> Optional.empty());

    static final Codec<Duration> TIME_SPAN = new Scalar<>(
            "a duration in d, h, m or s",
            Schema.of("type", "string", "pattern", "^" + TIME + "$"),
            (s, _) -> time(s.text()),
            Shown::time,
            Meant::time);

    private Scalars() {}

    /** One of several words. The function returns the word of a value. */
    @SafeVarargs
    static <T> Codec<T> word(Function<T, String> name, T... values) {
        var words = new LinkedHashMap<String, T>();
        for (T value : values) {
            words.put(name.apply(value), value);
        }
        return new Scalar<>(
                String.join(" or ", words.keySet()),
                Schema.of("enum", List.copyOf(words.keySet())),
                (s, _) -> Optional.ofNullable(words.get(s.text())),
                name::apply,
                text -> Spelling.nearest(text, words.keySet()).map(Correction::of));
    }

    /** Reads the words that are booleans in every version of YAML. */
    static Optional<Boolean> truth(String text) {
        return text.matches("true|True|TRUE|false|False|FALSE") ? Optional.of(Boolean.valueOf(text)) : Optional.empty();
    }

    private static Optional<Path> path(Value.Scalar scalar, ReadContext context) {
        var text = scalar.text().strip();
        try {
            return text.isEmpty() ? Optional.empty() : context.path(scalar, text);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> time(String text) {
        var parts = TIME.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        int days = text.indexOf('d') + 1;
        var rest = text.substring(days);
        try {
            return Optional.of(Duration.parse(
                    ("P" + text.substring(0, days) + (rest.isEmpty() ? "" : "T" + rest)).toUpperCase(Locale.ROOT)));
        } catch (DateTimeException _) {
            return Optional.empty(); // larger than a Duration
        }
    }

    /** Converts a scalar; returns empty if the scalar is invalid. */
    @FunctionalInterface
    private interface Reader<T> {
        Optional<T> read(Value.Scalar scalar, ReadContext context);
    }

    /** Converts a value to a string, number or boolean. */
    @FunctionalInterface
    private interface Writer<T> {
        Object write(T value);
    }

    /**
     * A kind of single values.
     *
     * @param correction returns a text that cannot be read in the right form, if it is clear what the text means
     */
    record Scalar<T>(
            String form,
            Map<String, Object> schema,
            Reader<T> reader,
            Writer<T> writer,
            Function<String, Optional<Correction>> correction)
            implements Codec<T> {
        @Override
        public Optional<T> read(Value value, String example, ReadContext context) {
            if (value.isEmpty()) {
                context.error(
                        value, "the value is missing", Remedies.either("write " + form, KeyEdits.remove("the key")));
                return Optional.empty();
            }
            var read = value instanceof Value.Scalar scalar ? reader.read(scalar, context) : Optional.<T>empty();
            if (read.isEmpty()) {
                context.error(
                        value,
                        ValueNames.what(value) + " is not " + form,
                        ForeignKeys.ofValue(value).orElseGet(() -> remedy(value, example)));
            }
            return read;
        }

        private Remedies remedy(Value value, String example) {
            // YAML reads the placeholder {address} as a mapping.
            if (value instanceof Value.Fields it
                    && it.fields().keySet().equals(Set.of("address"))
                    && it.fields().values().stream().allMatch(Value::isEmpty)) {
                return KeyEdits.setYaml(KeyEdits.HERE, "\"{address}\"").as("write \"{address}\" with the quotes");
            }
            if (!(value instanceof Value.Scalar)) {
                return Remedies.of("write " + form + ", without brackets, braces or a - in front");
            }
            return correction
                    .apply(Meant.text(value))
                    .map(meant -> Meant.write(value, example, meant))
                    .orElse(
                            Meant.declines(value)
                                    ? Remedies.either(KeyEdits.remove("the key to get the default"), "write " + form)
                                    : Remedies.of("write " + form));
        }

        @Override
        public Object write(T value, String where, SecretReferences references) {
            var written = writer.write(value);
            return value instanceof Path ? references.path(where, written.toString()) : written;
        }

        @Override
        public Map<String, Object> schema() {
            return schema;
        }
    }
}
