package io.kha.internal.simulation.faults;

import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The planned faults, by point. Guarded by the fleet's lock. */
public final class Faults {
    private record Given(Predicate<Point> where, Fault fault, boolean once, boolean kills) {}

    /** Picks faults by a seed. */
    public interface Seeded {
        @Nullable
        Fault at(Point point);
    }

    private final List<Given> all = new ArrayList<>();
    private @Nullable Seeded chaos;
    private BooleanSupplier chaosKills = () -> false;
    private boolean dying;

    /** Matches random points. The choice depends on the seed and on the earlier points of the same host. */
    public static Predicate<Point> random(long seed, double probability) {
        var random = new HashMap<String, Random>();
        return p -> random.computeIfAbsent(p.host(), h -> new Random(seed * 31 + h.hashCode()))
                        .nextDouble()
                < probability;
    }

    public void chaos(Seeded chaos, BooleanSupplier kills) {
        this.chaos = chaos;
        this.chaosKills = kills;
    }

    /** Whether the last fault kills the program. Resets the answer. */
    public boolean kills() {
        var dies = dying;
        dying = false;
        return dies || chaos != null && chaosKills.getAsBoolean();
    }

    public void add(Predicate<Point> where, Fault fault, boolean once) {
        all.add(new Given(where, fault, once, false));
    }

    /** Kills the program after the first matching operation. */
    public void addDeath(Predicate<Point> where) {
        all.add(new Given(where, Fault.lostAfter(), true, true));
    }

    public void clear() {
        all.clear();
        chaos = null;
    }

    public boolean pending() {
        return all.stream().anyMatch(Given::once);
    }

    @Nullable
    public Fault at(String host, Point.Kind kind) {
        return at(new Point(host, kind, null, 0, ""));
    }

    @Nullable
    public Fault at(String host, Op op, int index) {
        return at(new Point(host, Point.Kind.OP, op, index, ""));
    }

    /** The fault at this point, or null. A fault that strikes once is removed. */
    @Nullable
    @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // the loop ends there
    public Fault at(Point point) {
        for (var given : all) {
            if (fits(given.fault().kind(), point) && given.where().test(point)) {
                if (given.once()) {
                    all.remove(given);
                }
                dying = given.kills();
                return given.fault();
            }
        }
        return chaos == null ? null : chaos.at(point);
    }

    /** Whether a given can happen at a point: what names an operation only at one, {@code UNANSWERED} only at reads. */
    public static boolean fits(Fault.Kind kind, Point point) {
        var op = point.op();
        return switch (kind) {
            case LOST_BEFORE, TIMEOUT -> point.kind() != Point.Kind.PHASE;
            case CRASH_BEFORE -> true;
            case EXIT -> point.kind() == Point.Kind.OP || point.kind() == Point.Kind.PHASE;
            case UNANSWERED -> point.kind() == Point.Kind.READS;
            case UNDONE -> // a command and a wait tell what they saw
                point.kind() == Point.Kind.OP
                        && !(op instanceof Op.Exec || op instanceof Op.Await || op instanceof Op.AwaitCondition);
            default -> point.kind() == Point.Kind.OP;
        };
    }

    /** Whether the operation happens all the same. */
    public static boolean happens(Fault fault) {
        return switch (fault.kind()) {
            case LOST_AFTER, LOST_RUNNING_ON, LOST_LATE, HALF_OPEN, CRASH_AFTER -> true;
            default -> false;
        };
    }

    /** Whether nobody answers in time. */
    public static boolean silent(Fault fault) {
        return fault.kind() == Fault.Kind.TIMEOUT || fault.kind() == Fault.Kind.HALF_OPEN;
    }
}
