package io.kha.transport;

import io.kha.Cluster;
import io.kha.Host;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A base class for a transport that wraps another one. It passes on every call, also those that later versions of kha add. */
public abstract class ForwardingTransport implements Transport {
    private final Transport delegate;

    /** Wraps a transport, which is closed with this one. */
    protected ForwardingTransport(Transport delegate) {
        this.delegate = delegate;
    }

    /** Returns what both {@code connect} methods give out for a new connection: by default itself, often a {@link ForwardingConnection}. */
    protected Connection wrap(Host host, Connection connection) throws InterruptedException {
        return connection;
    }

    /** kha calls {@link #connect(Host, Cluster)}, which does not come here: override {@link #wrap} to see every connection. */
    @Override
    public Connection connect(Host host) throws TransportException, InterruptedException {
        return wrap(host, delegate.connect(host));
    }

    @Override
    public Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        return wrap(host, delegate.connect(host, cluster));
    }

    @Override
    public List<String> resolve(String name) {
        return delegate.resolve(name);
    }

    @Override
    public Optional<Connection> cluster() {
        return delegate.cluster();
    }

    @Override
    public Optional<Connection> cluster(Cluster cluster) {
        return delegate.cluster(cluster);
    }

    @Override
    public Clock clock() {
        return delegate.clock();
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        delegate.pause(time);
    }

    @Override
    public Optional<KeyPair> simulatedKey() {
        return delegate.simulatedKey();
    }

    @Override
    public boolean needsDownloads() {
        return delegate.needsDownloads();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
