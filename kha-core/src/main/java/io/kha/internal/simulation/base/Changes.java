package io.kha.internal.simulation.base;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts what changes in a fleet, so that what follows from it is worked out once. Guarded by the fleet's lock. */
public final class Changes {
    private final @Nullable Changes whole;
    private final String host;
    private Set<String> touched = new HashSet<>();
    private long count;

    public Changes() {
        whole = null;
        host = "";
    }

    /** Counts the changes of one host, which are changes of the whole too. */
    public Changes(Changes whole, String host) {
        this.whole = whole;
        this.host = host;
    }

    public void mark() {
        count++;
        if (whole != null) {
            whole.mark();
            whole.touched.add(host);
        }
    }

    public long count() {
        return count;
    }

    /** The names of the hosts that have changed since the last call. */
    public Set<String> takeTouched() {
        var taken = touched;
        touched = new HashSet<>();
        return taken;
    }

    /** Something that holds until the next change. */
    public final class Memo<T> {
        private long at = -1;
        private @Nullable T value;

        /** The value that was computed last, or is computed now. */
        public T get(Supplier<T> work) {
            var known = value;
            if (known != null && at == count) {
                return known;
            }
            var now = work.get(); // which may change something itself
            value = now;
            at = count;
            return now;
        }
    }
}
