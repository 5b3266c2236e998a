package io.kha.transport;

/**
 * How an operation ended.
 *
 * @param exit 0 if the operation succeeded, 137 if it took too long, {@link #FENCED} if the host refused it
 * @param out the end of the standard output, at most 4 KiB
 * @param err the end of the standard error, at most 4 KiB. For an {@link Op.Api} it begins with the status, as in {@code HTTP 503}
 */
public record OpResult(int exit, String out, String err) {
    /**
     * The exit status of an operation that the host refused because another writer has taken the lease. No program ends with this status.
     */
    public static final int FENCED = 256;

    /** Returns whether the operation succeeded. */
    public boolean ok() {
        return exit == 0;
    }
}
