package io.kha.internal.definition;

import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The keys of a mapping. Immutable: every method that adds a key returns a new section.
 *
 * @param <R> the type with the getters, for writing
 * @param <W> the type with the setters, for reading
 */
final class Section<R, W> {
    private final Supplier<W> start;
    private final UnaryOperator<R> defaults;
    private final List<Key<R, W, ?>> keys;

    /**
     * Creates a section without keys.
     *
     * @param start returns the value of an empty mapping
     * @param defaults returns a value with the same required settings and defaults otherwise; defaults are not written
     */
    Section(Supplier<W> start, UnaryOperator<R> defaults) {
        this(start, defaults, List.of());
    }

    private Section(Supplier<W> start, UnaryOperator<R> defaults, List<Key<R, W, ?>> keys) {
        this.start = start;
        this.defaults = defaults;
        this.keys = keys;
    }

    /** Returns a section whose keys all have defaults. */
    static <T> Section<T, T> of(Supplier<T> start) {
        return new Section<>(start, _ -> start.get());
    }

    /** Returns a section for a type whose factory takes the value of the first key. */
    static <T, M> Section<T, T> by(
            M otherwise,
            String name,
            String example,
            String description,
            Codec<M> codec,
            Function<T, M> getter,
            Function<M, T> make) {
        return new Section<T, T>(() -> make.apply(otherwise), value -> make.apply(getter.apply(value)))
                .required(name, example, description, codec, getter, (_, main) -> make.apply(main));
    }

    /** Returns empty if the value is the default. */
    static <T> Optional<T> unless(T value, T ordinary) {
        return value.equals(ordinary) ? Optional.empty() : Optional.of(value);
    }

    /** Adds a required key. */
    <T> Section<R, W> required(
            String name,
            String example,
            String description,
            Codec<T> codec,
            Function<R, T> getter,
            BiFunction<W, T, W> setter) {
        return with(
                new Key<>(name, example, description, true, codec, v -> Optional.ofNullable(getter.apply(v)), setter));
    }

    /** Adds a key with a default. */
    <T> Section<R, W> key(
            String name,
            String example,
            String description,
            Codec<T> codec,
            Function<R, T> getter,
            BiFunction<W, T, W> setter) {
        return optional(name, example, description, codec, v -> Optional.ofNullable(getter.apply(v)), setter);
    }

    /** Adds a key without a default. */
    <T> Section<R, W> optional(
            String name,
            String example,
            String description,
            Codec<T> codec,
            Function<R, Optional<T>> getter,
            BiFunction<W, T, W> setter) {
        return with(new Key<>(name, example, description, false, codec, getter, setter));
    }

    /** Adds the keys of a part of the value. */
    <P> Section<R, W> including(Section<P, P> part, Function<R, P> getter, BiFunction<W, UnaryOperator<P>, W> change) {
        var all = this;
        for (var key : part.keys) {
            all = all.including(key, getter, change);
        }
        return all;
    }

    private <P, T> Section<R, W> including(
            Key<P, P, T> key, Function<R, P> getter, BiFunction<W, UnaryOperator<P>, W> change) {
        return optional(
                key.name(),
                key.example(),
                key.description(),
                key.codec(),
                getter.andThen(key.getter()),
                (whole, value) -> change.apply(whole, part -> key.setter().apply(part, value)));
    }

    private Section<R, W> with(Key<R, W, ?> key) {
        return new Section<>(start, defaults, Lists.with(keys, key));
    }

    /** Returns the names of the keys. A required key is the first. */
    List<String> names() {
        return keys.stream().map(Key::name).toList();
    }

    List<Key<R, W, ?>> keys() {
        return keys;
    }

    /** Reads a mapping, without the settings that are invalid. */
    W read(Value.Fields given, ReadContext context) {
        UnknownKeys.keys(given, names(), context);
        W target = start.get();
        for (var key : keys) {
            target = key.read(target, given, context);
        }
        return target;
    }

    Map<String, Object> write(R value, String where, SecretReferences references) {
        var document = new LinkedHashMap<String, Object>();
        keys.forEach(key -> key.write(value, defaults.apply(value), where, references, document));
        return document;
    }

    Map<String, Object> schema() {
        var properties = new LinkedHashMap<String, Object>();
        var required = new ArrayList<String>();
        for (var key : keys) {
            properties.put(key.name(), key.schema());
            if (key.required()) {
                required.add(key.name());
            }
        }
        var schema = new LinkedHashMap<String, Object>();
        schema.put("type", "object");
        schema.put("additionalProperties", false);
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        schema.put("properties", properties);
        return schema;
    }
}
