package io.kha.internal.inventory;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A value that is computed once for each version of a file, and kept for the files that were used last. Thread-safe. */
final class PerFile<T> {
    private final Map<FileVersion, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);
    private final int limit;
    private final Function<FileVersion, T> compute;

    PerFile(int limit, Function<FileVersion, T> compute) {
        this.limit = limit;
        this.compute = compute;
    }

    T get(FileVersion file) {
        return slot(file).get(file);
    }

    private synchronized Slot slot(FileVersion file) {
        var slot = slots.computeIfAbsent(file, _ -> new Slot());
        if (slots.size() > limit) {
            slots.remove(slots.keySet().iterator().next());
        }
        return slot;
    }

    /** Has a lock of its own, so that a large file delays only the threads that need this file. */
    private final class Slot {
        private @Nullable T value;

        synchronized T get(FileVersion file) {
            if (value == null) {
                value = compute.apply(file);
            }
            return value;
        }
    }
}
