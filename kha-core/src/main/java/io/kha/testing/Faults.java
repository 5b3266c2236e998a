package io.kha.testing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The planned faults, by point. Guarded by the fleet's lock. */
final class Faults {
    private record Given(Predicate<Point> where, Failure failure, boolean once, boolean kills) {}

    private final List<Given> all = new ArrayList<>();
    private @Nullable Chaos chaos;
    private boolean dying;

    /** Matches random points. The choice depends on the seed and on the earlier points of the same host. */
    static Predicate<Point> random(long seed, double probability) {
        var random = new HashMap<String, Random>();
        return p -> random.computeIfAbsent(p.host(), h -> new Random(seed * 31 + h.hashCode()))
                        .nextDouble()
                < probability;
    }

    void chaos(Chaos chaos) {
        this.chaos = chaos;
    }

    /** Whether the last fault kills the program. Resets the answer. */
    boolean kills() {
        var dies = dying;
        dying = false;
        return dies || chaos != null && chaos.kills();
    }

    void add(Predicate<Point> where, Failure failure, boolean once) {
        all.add(new Given(where, failure, once, false));
    }

    /** Kills the program after the first matching operation. */
    void addDeath(Predicate<Point> where) {
        all.add(new Given(where, Failure.lostAfter(), true, true));
    }

    void clear() {
        all.clear();
        chaos = null;
    }

    boolean pending() {
        return all.stream().anyMatch(Given::once);
    }

    /** The fault at this point, or null. A fault that strikes once is removed. */
    @Nullable
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the loop ends there
    Failure at(Point point) {
        for (var fault : all) {
            var kind = fault.failure().kind();
            if (kind.strikes(point.kind())
                    && (point.op() == null || kind.strikes(point.op()))
                    && fault.where().test(point)) {
                if (fault.once()) {
                    all.remove(fault);
                }
                dying = fault.kills();
                return fault.failure();
            }
        }
        return chaos == null ? null : chaos.at(point);
    }
}
