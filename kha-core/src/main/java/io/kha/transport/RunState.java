package io.kha.transport;

/**
 * The state of a command that runs detached from its connection. The host keeps the intent, output and result under the id of the run.
 *
 * @param status whether the command runs or has ended
 * @param intent the {@link Op.Exec#intent() digest} of the command and its input; empty if absent
 * @param exit the exit status if the command has ended ({@link Status#DONE}), otherwise -1
 * @param tail the end of the output, at most 4 KiB. The commands that kha runs detached print no secrets
 */
public record RunState(Status status, String intent, int exit, String tail) {

    /** Whether a command runs or has ended. */
    public enum Status {
        /** Never started on this host. */
        ABSENT,
        /** Running now. */
        RUNNING,
        /** Ended with an exit status. */
        DONE,
        /** Started, but neither running nor with an exit status: the host went down meanwhile. */
        LOST
    }

    /** A command that was never started. */
    public static final RunState ABSENT = new RunState(Status.ABSENT, "", -1, "");

    /** Returns whether the command ended with exit status 0. */
    public boolean succeeded() {
        return status == Status.DONE && exit == 0;
    }
}
