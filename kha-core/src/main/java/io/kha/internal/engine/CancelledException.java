package io.kha.internal.engine;

/** Ends a wait of a cancelled call. It takes the way of an interrupt, but leaves the thread's status alone. */
public final class CancelledException extends InterruptedException {
    private static final long serialVersionUID = 1L;

    CancelledException() {
        super("the call was cancelled");
    }
}
