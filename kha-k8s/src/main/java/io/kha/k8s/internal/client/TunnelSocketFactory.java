package io.kha.k8s.internal.client;

import io.kha.Cluster;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.SocketFactory;

/**
 * Creates sockets for OkHttp that lead through a cluster's masters to its API. The way that worked last is tried first. Thread-safe.
 * Closing ends every socket, connection and thread.
 */
public final class TunnelSocketFactory extends SocketFactory implements AutoCloseable {
    private final ExecutorService threads = Tunnels.daemons();
    private final Set<ConnectingSocket> sockets = ConcurrentHashMap.newKeySet();
    private final List<ReconnectingHost> masters;
    private final List<Way> ways;
    private final Duration limit;
    private volatile int current;

    /**
     * Creates a factory.
     *
     * @param server the server of the kubeconfig
     * @param limit the time to open one way
     */
    public TunnelSocketFactory(Transport transport, Cluster cluster, Server server, Duration limit) {
        this.masters = cluster.masters().stream()
                .map(master -> new ReconnectingHost(host -> transport.connect(host, cluster), master))
                .toList();
        this.ways = Way.all(masters, Way.targets(server, cluster));
        this.limit = limit;
    }

    /** Starts the thread that opens and reads a socket's tunnel. */
    Future<?> start(ConnectingSocket socket) throws SocketException {
        try {
            return threads.submit(() -> {
                sockets.add(socket);
                try {
                    socket.carry();
                } finally {
                    sockets.remove(socket);
                }
            });
        } catch (RejectedExecutionException e) {
            throw (SocketException) new SocketException("the Kubernetes API client is closed").initCause(e);
        }
    }

    /** Opens a tunnel by the first way that works. */
    Tunnel open() throws IOException, InterruptedException {
        var failures = new LinkedHashSet<String>();
        int first = current;
        for (int i = 0; i < ways.size(); i++) {
            int at = (first + i) % ways.size();
            try {
                var tunnel = open(ways.get(at));
                current = at;
                return tunnel;
            } catch (TransportException e) {
                failures.add(e.getMessage());
            } catch (TimeoutException _) {
                failures.add(ways.get(at) + " did not answer within " + limit.toSeconds() + " s");
            }
        }
        throw new IOException(
                "the Kubernetes API cannot be reached through any master: " + String.join("; ", failures));
    }

    private Tunnel open(Way way) throws IOException, InterruptedException, TimeoutException {
        var opened = new CompletableFuture<Tunnel>();
        var work = threads.submit(() -> {
            try {
                var tunnel = way.open();
                if (!opened.complete(tunnel)) {
                    drop(tunnel); // the time is over
                }
            } catch (Throwable e) { // passed on to the waiting thread
                opened.completeExceptionally(e);
            }
        });
        boolean taken = false;
        try {
            var tunnel = opened.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            taken = true;
            return tunnel;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TransportException t) {
                throw t;
            }
            throw Failure.cause(e);
        } finally {
            if (!taken && opened.cancel(false)) {
                work.cancel(true);
            } else if (!taken && !opened.isCompletedExceptionally()) {
                drop(opened.join()); // opened at the last moment
            }
        }
    }

    private static void drop(Tunnel tunnel) {
        new TunnelSocket(tunnel).close();
    }

    @Override
    public Socket createSocket() {
        return new ConnectingSocket(this);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        var socket = createSocket();
        socket.connect(InetSocketAddress.createUnresolved(host, port));
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket(host.getHostAddress(), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(host, port);
    }

    @Override
    public void close() {
        threads.shutdown();
        sockets.forEach(ConnectingSocket::close);
        masters.forEach(ReconnectingHost::close);
        threads.shutdownNow();
        try {
            threads.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
