package io.kha.testing;

/**
 * A fault that {@link SimulatedFleet#failAt} causes at a {@link Point}. Connections and reads can be lost or time out. The other kinds
 * strike operations, except for {@link Kind#UNANSWERED}, which strikes reads. Immutable.
 *
 * @param kind what happens
 * @param exit the exit status for {@link Kind#EXIT}
 * @param err standard error for {@link Kind#EXIT}
 */
public record Fault(Kind kind, int exit, String err) {

    /** The kind of fault. */
    public enum Kind {
        /** The operation does nothing and ends with a status. */
        EXIT,
        /** The connection breaks and nothing was done. */
        LOST_BEFORE,
        /** The operation was done, and its answer is lost with the connection; what comes after it in the batch is not done. */
        LOST_AFTER,
        /** The answer is lost with the connection, but the host goes on with the batch to its end. */
        LOST_RUNNING_ON,
        /**
         * The answer is lost with the connection, and the host goes on with this operation and the batch later: after the next look at
         * it; not at all when a lease is taken before that.
         */
        LOST_LATE,
        /** Something else on the host undoes the operation at once; it ends well all the same. */
        UNDONE,
        /** The host loses power before the operation. */
        CRASH_BEFORE,
        /** The host loses power after the operation; its answer is lost. */
        CRASH_AFTER,
        /** The disk is full from here on, see {@link SimulatedHost#freeDisk()}. */
        DISK_FULL,
        /** The host does not answer in time, which is the fleet's; nothing was done. */
        TIMEOUT,
        /** The host does the whole batch, but no answer comes back in time, by the fleet's clock. */
        HALF_OPEN,
        /** The host answers, but none of the reads is among the answers. */
        UNANSWERED
    }

    /** The operation does nothing, and ends with this status and error text. */
    public static Fault exit(int exit, String err) {
        return new Fault(Kind.EXIT, exit, err);
    }

    /** The connection breaks before the operation. If kha is connecting, the connection is refused. */
    public static Fault lostBefore() {
        return of(Kind.LOST_BEFORE);
    }

    /** The connection breaks after the operation, before the answer. */
    public static Fault lostAfter() {
        return of(Kind.LOST_AFTER);
    }

    /** The host loses power before the operation. {@link SimulatedFleet#boot} starts it again. */
    public static Fault powerCut() {
        return of(Kind.CRASH_BEFORE);
    }

    /** The disk is full until {@link SimulatedHost#freeDisk()}. */
    public static Fault diskFull() {
        return of(Kind.DISK_FULL);
    }

    /** The host does nothing, and does not answer in time. */
    public static Fault silence() {
        return of(Kind.TIMEOUT);
    }

    /** A fault of any kind. For {@link Kind#EXIT}, the status is 1. */
    public static Fault of(Kind kind) {
        return new Fault(kind, 1, "injected");
    }
}
