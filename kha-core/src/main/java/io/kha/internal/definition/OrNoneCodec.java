package io.kha.internal.definition;

import io.kha.internal.util.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads and writes a setting that the word {@code none} turns off. That word is the empty value. */
record OrNoneCodec<T>(Codec<T> codec) implements Codec<Optional<T>> {
    private static final String NONE = "none";

    @Override
    @SuppressWarnings("OptionalMapToOptional") // the outer one is empty after an error
    public Optional<Optional<T>> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Scalar scalar && scalar.text().equals(NONE)) {
            return Optional.of(Optional.empty());
        }
        if (Meant.declines(value)) {
            context.error(value, ValueNames.what(value) + " does not turn this off", Meant.write(value, example, NONE));
            return Optional.empty();
        }
        if (value instanceof Value.Scalar && !value.isEmpty()) {
            // Only a misspelling gets the edit: any other word, such as "on", may ask for the opposite.
            var text = Meant.text(value);
            context.error(
                    value,
                    ValueNames.what(value) + " is neither the word none nor a mapping",
                    Spelling.distance(text.toLowerCase(Locale.ROOT), NONE) <= 1
                            ? Meant.write(value, example, NONE)
                            : "write none to turn this off, {} for the defaults, or a mapping with the keys "
                                    + String.join(", ", sections().getFirst().names()));
            return Optional.empty();
        }
        return codec.read(value, example, context).map(Optional::of);
    }

    @Override
    public Object write(Optional<T> value, String where, SecretReferences references) {
        return value.map(set -> codec.write(set, where, references)).orElse(NONE);
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("anyOf", List.of(Schema.of("enum", List.of(NONE)), codec.schema()));
    }

    @Override
    public List<Section<?, ?>> sections() {
        return codec.sections();
    }
}
