package io.kha.internal.step;

import io.kha.Plan;
import io.kha.step.Fleet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A fleet that keeps what many steps compute from the same answers, for one round of decisions. */
public interface FleetCache {
    Map<Object, Object> cache();

    /** The cache of a whole apply; in a plan, that of the round. */
    Map<Object, Object> runCache();

    /** Computes a value once for a fleet that has a cache. Values of different types need different keys. */
    static <T> T get(Fleet fleet, Object key, Supplier<T> value) {
        return fleet instanceof FleetCache cached ? once(cached.cache(), key, value) : value.get();
    }

    /** The same for a value that no step of an apply changes, unless it changes the key too. Each host's steps would otherwise compute it from all hosts. */
    static <T> T forRun(Fleet fleet, Object key, Supplier<T> value) {
        return fleet instanceof FleetCache cached ? once(cached.runCache(), key, value) : value.get();
    }

    /** The plan that is being applied; empty while planning. */
    static Optional<Plan> applied(Fleet fleet) {
        return forRun(fleet, Plan.class, Optional::empty);
    }

    /** Unlike computeIfAbsent, this lets one value be made of others. */
    @SuppressWarnings("unchecked")
    private static <T> T once(Map<Object, Object> cache, Object key, Supplier<T> value) {
        var known = cache.containsKey(key) ? (T) cache.get(key) : value.get();
        cache.put(key, known);
        return known;
    }
}
