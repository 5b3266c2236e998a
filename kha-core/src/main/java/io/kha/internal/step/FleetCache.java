package io.kha.internal.step;

import io.kha.step.Fleet;
import java.util.Map;
import java.util.function.Supplier;

/** A fleet that keeps what many steps compute from the same answers, for one round of decisions. */
public interface FleetCache {
    Map<Object, Object> cache();

    /** The cache of a whole apply; in a plan, that of the round. */
    Map<Object, Object> runCache();

    /** Computes a value once for a fleet that has a cache. Values of different types need different keys. */
    @SuppressWarnings("unchecked")
    static <T> T get(Fleet fleet, Object key, Supplier<T> value) {
        return fleet instanceof FleetCache cached
                ? (T) cached.cache().computeIfAbsent(key, k -> value.get())
                : value.get();
    }

    /** The same for a value that no step of an apply changes, unless it changes the key too. Each host's steps would otherwise compute it from all hosts. */
    @SuppressWarnings("unchecked")
    static <T> T forRun(Fleet fleet, Object key, Supplier<T> value) {
        return fleet instanceof FleetCache cached
                ? (T) cached.runCache().computeIfAbsent(key, k -> value.get())
                : value.get();
    }
}
