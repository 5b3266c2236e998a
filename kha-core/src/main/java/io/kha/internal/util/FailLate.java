package io.kha.internal.util;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Runs an action for several elements, even if it fails for some of them. */
public final class FailLate {
    private FailLate() {}

    /** Runs the action for every element. Throws the first exception at the end. */
    public static <T> void of(Collection<T> these, Consumer<T> work) {
        RuntimeException trouble = null;
        for (var one : List.copyOf(these)) {
            try {
                work.accept(one);
            } catch (RuntimeException e) {
                trouble = trouble == null ? e : trouble;
            }
        }
        if (trouble != null) {
            throw trouble;
        }
    }
}
