package io.kha.transport;

/**
 * A connection to one host. Executes one batch at a time. Meanwhile, any thread may call {@link #tunnel} and {@link #close()}; closing ends
 * the running batch.
 */
public interface Connection extends AutoCloseable {

    /**
     * Executes a batch: its operations in order until one fails, then its reads. Blocks until the host has answered or a deadline passes.
     *
     * @param batch the operations and reads
     * @param watch receives the progress, on the calling thread. A connection that wraps another one calls it on this thread too, or hosts
     *     do not copy files from each other
     * @throws TransportException if the connection breaks or a deadline passes. The running operation may or may not have taken effect
     * @throws InterruptedException if the calling thread is interrupted. The running operation may or may not have taken effect
     */
    Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException;

    /**
     * Locks the host for a writer. Heartbeats keep the lock until the lease is closed or the connection breaks.
     *
     * @param holder the name of the writer, which other writers can read; must not contain secrets
     * @param breaking whether to take the lock from a writer that still holds it
     * @throws TransportException if another writer holds the lock (the message has its name and the age of the lock), or the connection
     *     breaks
     */
    Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException;

    /**
     * Takes a lost lease back after the connection broke. Fails, changing nothing, if another writer has held it since. A connection that
     * wraps another one must pass this call on.
     *
     * @param holder the name of the writer that had the lease
     * @throws TransportException if another writer has held the lease since, or the connection breaks
     */
    Lease leaseAgain(String holder) throws TransportException, InterruptedException;

    /**
     * Opens a stream to an address, as seen from the host.
     *
     * @throws TransportException if the address refuses or does not answer within 30 seconds, or the host does not allow forwarding. The
     *     connection stays open
     */
    Tunnel tunnel(String address, int port) throws TransportException, InterruptedException;

    /** Closes the connection. Further calls have no effect. */
    @Override
    void close();
}
