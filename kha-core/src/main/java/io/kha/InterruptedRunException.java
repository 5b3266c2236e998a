package io.kha;

/**
 * Thrown when the calling thread is interrupted while kha works. The thread's interrupt status is set again. Commands that are running
 * on hosts go on, and the next apply waits for them. To continue, plan again.
 */
public final class InterruptedRunException extends KhaException {
    private static final long serialVersionUID = 1L;

    InterruptedRunException(InterruptedException cause) {
        this("interrupted; commands that are running on the hosts go on; to continue, plan again", cause);
    }

    InterruptedRunException(String message, InterruptedException cause) {
        super(ErrorCode.INTERRUPTED, message, cause);
    }
}
