package io.kha.testing;

/**
 * Creates faults for {@link SimulatedFleet#failAt}. They are values of {@link Failure} in this package, whose name is easily confused with
 * {@link io.kha.Failure}, the reason why a step failed.
 */
public final class Fault {
    private Fault() {}

    /** The operation does nothing, and ends with this status and error text. */
    public static Failure exit(int exit, String err) {
        return Failure.exit(exit, err);
    }

    /** The connection breaks before the operation. If kha is connecting, the connection is refused. */
    public static Failure lostBefore() {
        return Failure.lostBefore();
    }

    /** The connection breaks after the operation, before the answer. */
    public static Failure lostAfter() {
        return Failure.lostAfter();
    }

    /** The host loses power before the operation. {@link SimulatedFleet#boot} starts it again. */
    public static Failure powerCut() {
        return Failure.of(Failure.Kind.CRASH_BEFORE);
    }

    /** The disk is full until {@link SimulatedHost#freeDisk()}. */
    public static Failure diskFull() {
        return Failure.of(Failure.Kind.DISK_FULL);
    }

    /** The host does nothing, and does not answer in time. */
    public static Failure silence() {
        return Failure.of(Failure.Kind.TIMEOUT);
    }

    /** A fault of any kind. With a static import of the kind, a test never names this package's {@code Failure}. */
    public static Failure of(Failure.Kind kind) {
        return Failure.of(kind);
    }
}
