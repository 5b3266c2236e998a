package io.kha;

/**
 * Thrown when the calling thread is interrupted while kha works. The thread's interrupt status is set again. Operations that were running
 * on hosts have finished. To continue, plan again.
 */
public final class InterruptedRunException extends KhaException {
    private static final long serialVersionUID = 1L;

    InterruptedRunException(InterruptedException cause) {
        this("interrupted; operations that were running on the hosts have finished; to continue, plan again", cause);
    }

    InterruptedRunException(String message, InterruptedException cause) {
        super(ErrorCode.INTERRUPTED, message, cause);
    }
}
