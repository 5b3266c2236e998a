package io.kha.k8s.internal.client;

import io.kha.transport.ApiAnswer;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an apiserver by one way, for one request after another. What blocks has a thread of its own, for whoever waits must be
 * able to give up. Another thread may close it, which ends what is under way; a tunnel that opens too late is closed when it comes.
 */
final class ServerConnection implements AutoCloseable {
    /** How long a connection without use is trusted: a write on one that broke meanwhile would fail. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Kubeconfig config;
    private final Server server;
    private final Way way;
    private volatile @Nullable TunnelSocket socket;
    private volatile boolean closed;
    private @Nullable Http http;

    /** By a way to a server that shows a certificate with this name. */
    ServerConnection(Kubeconfig config, Server server, Way way) {
        this.config = config;
        this.server = server;
        this.way = way;
    }

    /** Whether it has answered a moment ago, and nothing has come since: that would be the server's farewell. */
    boolean ready() {
        var open = socket;
        return open != null
                && http != null
                && http.lasting()
                && System.nanoTime() - open.heard() < IDLE.toNanos()
                && open.quiet();
    }

    /**
     * Carries out a request.
     *
     * @param limits of opening, of each read, and of the whole
     * @throws IOException when there was no answer; after that it is of no use
     */
    ApiAnswer ask(Request request, ExecutorService threads, Deadlines limits) throws IOException, InterruptedException {
        var deadlines = limits.of(request);
        var begun = System.nanoTime();
        try {
            var answer = threads.submit(() -> carryOut(request));
            while (true) {
                try {
                    return answer.get(left(begun, deadlines), TimeUnit.NANOSECONDS);
                } catch (TimeoutException _) {
                    if (left(begun, deadlines) <= 0) {
                        throw new SocketTimeoutException(
                                socket == null
                                        ? "no connection in "
                                                + deadlines.connect().toMillis() + " ms"
                                        : "timeout");
                    }
                }
            }
        } catch (RejectedExecutionException e) {
            throw (IOException) new SocketException("the connection is closed").initCause(e);
        } catch (ExecutionException e) {
            throw Failure.cause(e);
        }
    }

    /** The time until one of the deadlines has passed. */
    private long left(long begun, Deadlines deadlines) {
        var now = System.nanoTime();
        var open = socket;
        var part = open == null
                ? deadlines.connect().toNanos() - (now - begun)
                : deadlines.read().toNanos() - Math.min(now - begun, now - open.heard());
        return Math.min(part, deadlines.call().toNanos() - (now - begun));
    }

    private ApiAnswer carryOut(Request request) throws IOException, InterruptedException {
        if (http == null) {
            var connection = server.tls() ? config.tls(open(), server) : open();
            http = new Http(connection.getInputStream(), connection.getOutputStream());
        }
        return http.ask(request, server.pathAndQuery(request), config.headers(server));
    }

    private TunnelSocket open() throws IOException, InterruptedException {
        try {
            var opened = new TunnelSocket(way.open());
            socket = opened;
            if (closed) {
                opened.close();
            }
            return opened;
        } catch (TransportException e) {
            throw (IOException) new ConnectException(e.getMessage()).initCause(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        var open = socket;
        if (open != null) {
            open.close();
        }
    }
}
