package io.kha.internal.step;

import io.kha.step.Seen;
import java.util.Map;
import java.util.function.Function;

/** Answers that keep what was parsed from them until the call ends. Callers share the values, and must not change them. */
public interface ParseCache {
    Map<Object, Map.Entry<Object, Object>> parsed();

    /** A slot holds one value, as long as it is asked for with an equal source. Values of different types need different slots. */
    @SuppressWarnings("unchecked")
    static <S, T> T get(Seen seen, Object slot, S source, Function<S, T> parser) {
        if (!(seen instanceof ParseCache cache)) {
            return parser.apply(source);
        }
        var known = cache.parsed().get(slot);
        var value = known != null && known.getKey().equals(source) ? (T) known.getValue() : parser.apply(source);
        cache.parsed().put(slot, Map.entry(source, value));
        return value;
    }
}
