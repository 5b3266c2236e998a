package io.kha.internal.util;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Joins collections into lists that cannot be changed. */
public final class Lists {
    private Lists() {}

    /** The elements of all parts, in order. */
    @SafeVarargs
    public static <T> List<T> concat(Collection<? extends T>... parts) {
        var all = new ArrayList<T>();
        for (var part : parts) {
            all.addAll(part);
        }
        return Collections.unmodifiableList(all);
    }

    /** The elements of a JSON list, for example. */
    public static <T> Stream<T> stream(Iterable<T> elements) {
        return StreamSupport.stream(elements.spliterator(), false);
    }

    /** The first three for a sentence, and the number of the others. */
    public static String few(List<String> all) {
        return first(all.size() <= 4 ? 4 : 3, all);
    }

    /** At most so many items for a sentence, and the number of the others. */
    public static String first(int most, List<String> all) {
        return all.size() <= most
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, most)) + " and " + (all.size() - most) + " more";
    }

    /** The elements of a collection, then some more. */
    @SafeVarargs
    public static <T> List<T> with(Collection<? extends T> first, T... more) {
        var all = new ArrayList<T>(first);
        for (var one : more) {
            all.add(one);
        }
        return Collections.unmodifiableList(all);
    }

    /** The elements of one type. */
    public static <T> List<T> only(Class<T> type, Collection<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The elements by their keys, which keep the order of their first appearance. */
    public static <T, K> Map<K, List<T>> grouped(Collection<T> all, Function<T, K> key) {
        return all.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
