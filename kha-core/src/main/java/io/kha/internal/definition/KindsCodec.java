package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads and writes mappings of several kinds that share keys, unlike those of a {@link ChoiceCodec}: the first kind that fits counts. */
record KindsCodec<T>(List<Kind<? extends T>> kinds) implements Codec<T> {
    /** A mapping is of this kind if it has the section's first key with a text that begins so, and a value if it has the type and passes the test. */
    record Kind<K>(Class<K> type, Section<K, K> section, Predicate<K> test, String begins) {
        Kind(Class<K> type, Section<K, K> section, Predicate<K> test) {
            this(type, section, test, "");
        }

        boolean fits(Value.Fields given) {
            var first = given.fields().get(key());
            return first instanceof Value.Scalar scalar
                    ? scalar.text().startsWith(begins)
                    : first != null && begins.isEmpty();
        }

        String key() {
            return section.names().getFirst();
        }

        Optional<Object> write(Object value, String where, SecretReferences references) {
            return Optional.of(value)
                    .filter(type::isInstance)
                    .map(type::cast)
                    .filter(test)
                    .map(kind -> section.write(kind, where, references));
        }
    }

    @Override
    public Optional<T> read(Value value, String example, ReadContext context) {
        var keys = kinds.stream().map(Kind::key).distinct().toList();
        if (value instanceof Value.Fields given) {
            for (var kind : kinds) {
                if (kind.fits(given)) {
                    return Optional.of(kind.section().read(given, context));
                }
            }
            if (UnknownKeys.foreignOnes(given, this, context)) {
                return Optional.empty();
            }
        }
        context.error(
                value,
                "the key " + ValueNames.or(keys) + " is missing",
                "write a mapping with " + (kinds.getFirst().section().names().contains("name") ? "name and " : "")
                        + "one of these keys, as in " + example);
        return Optional.empty();
    }

    @Override
    public Object write(T value, String where, SecretReferences references) {
        return kinds.stream()
                .flatMap(kind -> kind.write(value, where, references).stream())
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("anyOf", sections().stream().map(Section::schema).toList());
    }

    @Override
    public List<Section<?, ?>> sections() {
        return kinds.stream().<Section<?, ?>>map(Kind::section).toList();
    }
}
