package io.kha.internal.util;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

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

    /** The elements of a collection, then some more. */
    @SafeVarargs
    public static <T> List<T> with(Collection<? extends T> first, T... more) {
        var all = new ArrayList<T>(first);
        for (var one : more) {
            all.add(one);
        }
        return Collections.unmodifiableList(all);
    }
}
