package io.kha.transport;

/** A base class for a connection that wraps another one. It passes on every call, also those that later versions of kha add. */
public abstract class ForwardingConnection implements Connection {
    private final Connection delegate;

    /** Wraps a connection, which is closed with this one. */
    protected ForwardingConnection(Connection delegate) {
        this.delegate = delegate;
    }

    @Override
    public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
        return delegate.execute(batch, watch);
    }

    @Override
    public Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException {
        return delegate.lease(holder, breaking);
    }

    @Override
    public Lease leaseAgain(String holder) throws TransportException, InterruptedException {
        return delegate.leaseAgain(holder);
    }

    @Override
    public Tunnel tunnel(String address, int port) throws TransportException, InterruptedException {
        return delegate.tunnel(address, port);
    }

    @Override
    public void close() {
        delegate.close();
    }
}
