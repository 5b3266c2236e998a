package io.kha.internal.step;

import io.kha.step.Fleet;
import java.util.Map;
import java.util.function.Supplier;

/** A fleet that keeps what many steps compute from the same answers, for one round of decisions. */
public interface FleetCache {
    Map<Object, Object> cache();

    /** Computes a value once for a fleet that has a cache. Values of different types need different keys. */
    @SuppressWarnings("unchecked")
    static <T> T get(Fleet fleet, Object key, Supplier<T> value) {
        return fleet instanceof FleetCache cached
                ? (T) cached.cache().computeIfAbsent(key, k -> value.get())
                : value.get();
    }
}
