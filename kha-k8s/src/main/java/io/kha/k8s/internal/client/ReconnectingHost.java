package io.kha.k8s.internal.client;

import io.kha.Host;
import io.kha.transport.Connection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import org.jspecify.annotations.Nullable;

/** Opens tunnels through one host. Connects when the first tunnel is needed, and again after the connection broke. */
final class ReconnectingHost implements Way.Through, AutoCloseable {
    private final Transport transport;
    private final Host host;
    private volatile @Nullable Connection connection;
    private volatile boolean closed;

    ReconnectingHost(Transport transport, Host host) {
        this.transport = transport;
        this.host = host;
    }

    @Override
    public synchronized Tunnel tunnel(String address, int port) throws InterruptedException {
        var tunnel = byOpenConnection(address, port);
        return tunnel == null ? byNewConnection(address, port) : tunnel;
    }

    /**
     * Returns null if there is no connection, or if no tunnel can be opened on it. The connection stays open: perhaps only this address
     * does not answer, and other tunnels still work.
     */
    private @Nullable Tunnel byOpenConnection(String address, int port) throws InterruptedException {
        var open = connection;
        try {
            return open == null ? null : open.tunnel(address, port);
        } catch (TransportException _) {
            return null;
        }
    }

    /** Replaces the connection if the new one leads to the address. */
    private Tunnel byNewConnection(String address, int port) throws InterruptedException {
        var made = transport.connect(host);
        var kept = false;
        try {
            var tunnel = made.tunnel(address, port);
            end();
            connection = made;
            if (closed) { // checked after the field is set, so that a later close() finds the connection
                throw new TransportException(
                        TransportException.Kind.UNREACHABLE, host.name(), "the Kubernetes API client is closed");
            }
            kept = true;
            return tunnel;
        } finally {
            if (!kept) {
                made.close();
            }
        }
    }

    private void end() {
        var old = connection;
        connection = null;
        if (old != null) {
            old.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        end();
    }
}
