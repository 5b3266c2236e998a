package io.kha.internal.definition;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A setting of a definition. Reading, writing and the schema all use this description.
 *
 * @param name the name of the builder's method
 * @param example a valid value, for messages
 * @param description the description in the schema
 * @param required whether a mapping without this key is invalid
 * @param codec reads and writes the values
 * @param getter returns the value or its default
 * @param setter changes the value
 */
record Key<R, W, T>(
        String name,
        String example,
        String description,
        boolean required,
        Codec<T> codec,
        Function<R, Optional<T>> getter,
        BiFunction<W, T, W> setter) {

    /** Applies the value that the document has for this key, if any. */
    W read(W target, Value.Fields given, ReadContext context) {
        var value = given.fields().get(name);
        if (value == null) {
            if (required) {
                context.missing(given, name, toString());
            }
            return target;
        }
        if (!context.admits(value)) {
            return target;
        }
        if (required && value.isEmpty() && codec instanceof Scalars.Scalar<?>) { // before the advice to remove the key
            context.error(value, "the value is missing", "write one, for example " + this);
        }
        var read = codec.read(value, toString(), context);
        if (read.isEmpty()) {
            context.markInvalid(value.where());
            context.markInvalid(required ? given.where() : "");
        }
        return read.map(t -> setter.apply(target, t)).orElse(target);
    }

    /** Adds the value to a document, unless the value is the default. */
    void write(R value, R defaults, String where, SecretReferences references, Map<String, Object> document) {
        var set = getter.apply(value);
        if (set.isPresent() && (required || !set.equals(getter.apply(defaults)))) {
            document.put(name, codec.write(set.get(), Value.beneath(where, name), references));
        }
    }

    Map<String, Object> schema() {
        var schema = new LinkedHashMap<String, Object>();
        schema.put("description", description);
        schema.putAll(codec.schema());
        return schema;
    }

    /** Returns the key with its example, as in a document. */
    @Override
    public String toString() {
        return name + ": " + example;
    }
}
