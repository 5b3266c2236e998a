package io.kha.internal.util;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Makes unmodifiable copies of a caller's values. A null is refused with the name of the setting. Lists and maps of strings keep the
 * caller's order. Trees are sorted by name: Map.of has another order in each JVM, and documents are compared.
 */
public final class Given {
    private Given() {}

    /** A builder after a caller's changes. */
    public static <B> B changed(B builder, Consumer<? super B> change) {
        change.accept(builder);
        return builder;
    }

    /** A text without the blanks around it. */
    public static String word(String name, String value) {
        return Objects.requireNonNull(value, name).strip();
    }

    /** A path without blanks around it and without slashes at its end. */
    public static String path(String name, String value) {
        return word(name, value).replaceFirst("(?<=[^/])/+$", "");
    }

    /** A copy of a list. */
    public static <T> List<T> list(String name, Collection<? extends T> values) {
        Objects.requireNonNull(values, name);
        var copy = new ArrayList<T>(values.size());
        for (T value : values) {
            copy.add(Objects.requireNonNull(value, name + "[" + copy.size() + "]"));
        }
        return Collections.unmodifiableList(copy);
    }

    /** The same for the arguments of a call. */
    public static <T> List<T> list(String name, T[] values) {
        return list(name, Arrays.asList(Objects.requireNonNull(values, name)));
    }

    /** An unmodifiable copy, sorted by key, in which the key has this value. */
    public static <K, V> Map<K, V> plus(Map<K, V> map, K key, V value) {
        var copy = new TreeMap<>(map);
        copy.put(key, value);
        return Collections.unmodifiableMap(copy);
    }

    /** A copy with a caller's entries, which override those of the same names. New names come last, in the caller's order. */
    public static Map<String, String> plus(String name, Map<String, String> earlier, Map<String, String> later) {
        var all = new LinkedHashMap<>(earlier);
        all.putAll(strings(name, later));
        return Collections.unmodifiableMap(all);
    }

    /** The same, sorted by name. */
    public static Map<String, String> sortedPlus(String name, Map<String, String> earlier, Map<String, String> later) {
        return Collections.unmodifiableMap(new TreeMap<>(plus(name, earlier, later)));
    }

    /** A copy of a tree with a caller's tree {@linkplain #merged merged} into it. */
    public static Map<String, Object> treePlus(String name, Map<String, Object> earlier, Map<String, ?> later) {
        return tree(name, merged(earlier, tree(name, later)));
    }

    /** A copy of a tree without the fields at these paths, whose keys are joined by dots. A map that loses its last field goes too. */
    public static Map<String, Object> treeMinus(Map<?, ?> tree, Collection<String> paths) {
        var given = list("paths", paths);
        var rest = new TreeMap<String, Object>();
        tree.forEach((key, value) -> rest.put(String.valueOf(key), value));
        given.forEach(rest::remove);
        for (var key : List.copyOf(rest.keySet())) {
            var below = given.stream()
                    .filter(path -> path.startsWith(key + "."))
                    .map(path -> path.substring(key.length() + 1))
                    .toList();
            if (!below.isEmpty() && rest.get(key) instanceof Map<?, ?> map && !map.isEmpty()) {
                var inner = treeMinus(map, below);
                rest.compute(key, (_, _) -> inner.isEmpty() ? null : inner);
            }
        }
        return Collections.unmodifiableMap(rest);
    }

    /** A copy without the entries of these names, in the same order. */
    public static <V> Map<String, V> minus(Map<String, V> map, Collection<String> names) {
        var rest = new LinkedHashMap<>(map);
        list("names", names).forEach(rest::remove);
        return Collections.unmodifiableMap(rest);
    }

    /** One tree laid over another: maps are merged key by key, and in all else the later tree wins. */
    public static Map<String, Object> merged(Map<?, ?> earlier, Map<?, ?> later) {
        var all = new TreeMap<String, Object>();
        mergeInto(all, earlier);
        mergeInto(all, later);
        return all;
    }

    /** The same in place, for very many trees. Only this method may have filled the first one. */
    @SuppressWarnings("unchecked") // each map in it is a copy that was made here
    public static void mergeInto(Map<String, Object> all, Map<?, ?> later) {
        later.forEach((key, value) -> {
            var name = String.valueOf(key);
            if (value instanceof Map<?, ?> map) {
                var inner = all.get(name) instanceof Map<?, ?> old
                        ? (Map<String, Object>) old
                        : new TreeMap<String, Object>();
                mergeInto(inner, map);
                all.put(name, inner);
            } else {
                all.put(name, value);
            }
        });
    }

    /** A copy of a list of addresses and DNS names, without blanks around them and in small letters. */
    public static List<String> names(String name, Collection<String> values) {
        return list(name, values).stream()
                .map(v -> v.strip().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** A copy of a map of strings. */
    public static Map<String, String> strings(String name, Map<String, String> values) {
        Objects.requireNonNull(values, name);
        var copy = new LinkedHashMap<String, String>();
        values.forEach((k, v) ->
                copy.put(Objects.requireNonNull(k, name + " key"), Objects.requireNonNull(v, name + "[" + k + "]")));
        return Collections.unmodifiableMap(copy);
    }

    /**
     * A deep copy of a tree of maps, lists, strings, numbers and booleans.
     *
     * @throws IllegalArgumentException when the tree has a value of another type, or a number that is not finite
     */
    public static Map<String, Object> tree(String name, Map<String, ?> values) {
        Objects.requireNonNull(values, name);
        var copy = new TreeMap<String, Object>();
        values.forEach((k, v) -> copy.put(Objects.requireNonNull(k, name + " key"), node(name + "." + k, v)));
        return Collections.unmodifiableMap(copy);
    }

    public static Object node(String name, Object value) {
        return switch (Objects.requireNonNull(value, name)) {
            case String _, Boolean _ -> value;
            case Number number -> number(name, number);
            case Map<?, ?> map -> {
                var copy = new TreeMap<String, Object>();
                map.forEach((k, v) -> {
                    if (!(k instanceof String key)) {
                        throw new IllegalArgumentException(name + ": a field name must be a string, not " + k);
                    }
                    copy.put(key, node(name + "." + key, v));
                });
                yield Collections.unmodifiableMap(copy);
            }
            case Collection<?> list -> {
                var copy = new ArrayList<Object>(list.size());
                for (Object each : list) {
                    copy.add(node(name + "[" + copy.size() + "]", each));
                }
                yield Collections.unmodifiableList(copy);
            }
            default ->
                throw new IllegalArgumentException(
                        name + ": a value must be a string, a number, a boolean, a list or a map, not a "
                                + value.getClass().getName());
        };
    }

    /** Equal numbers as one type, the smallest that holds them, so that definitions with equal numbers are equal. */
    private static Number number(String name, Number value) {
        var text = value.toString();
        if (!text.matches("-?[0-9]+")) {
            var decimal = Double.valueOf(text);
            if (decimal.isInfinite() || decimal.isNaN()) {
                throw new IllegalArgumentException(name + ": " + text + " is not a number that kha can write");
            }
            return decimal;
        }
        var whole = new BigInteger(text);
        return whole.bitLength() < 32
                ? (Number) whole.intValue()
                : whole.bitLength() < 64 ? (Number) whole.longValue() : whole;
    }
}
