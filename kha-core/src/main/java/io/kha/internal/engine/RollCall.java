package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.util.DaemonThreads;
import io.kha.internal.util.Patience;
import io.kha.transport.Connection;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Which hosts have answered in a call that changes nothing, so that it waits for a dead one briefly, and once. Thread-safe. */
final class RollCall {
    /** Enough for a lost SYN. */
    private static final Duration FROM_A_PEER = Duration.ofMillis(1500);

    private final Patience patience = new Patience();
    private final Set<Host> present = ConcurrentHashMap.newKeySet();
    private final Map<Host, Long> loginNanos = new ConcurrentHashMap<>();
    private final Map<Host, TransportException> missing = new ConcurrentHashMap<>();
    private final Map<List<?>, TransportException> silentPorts = new ConcurrentHashMap<>();

    Connection connect(Host host, Tasks.Work<Connection> connect) throws InterruptedException {
        var known = missing.get(host);
        if (known != null) {
            throw known;
        }
        long start = System.nanoTime();
        try {
            var connection = patience.lendTo(connect::run);
            loginNanos.put(host, System.nanoTime() - start);
            answered(host);
            return connection;
        } catch (TransportException e) {
            if (e.kind() == Kind.UNREACHABLE) {
                missing.put(host, e);
            }
            throw e;
        }
    }

    void answered(Host host) {
        if (present.add(host)) {
            patience.arrived();
        }
    }

    /** Opens a tunnel. That to a missing host is tried too, because only its sshd may be out of reach, but briefly. */
    Tunnel tunnel(Host through, Connection connection, String address, int port) throws InterruptedException {
        if (missing.keySet().stream().noneMatch(host -> host.address().equals(address))) {
            return connection.tunnel(address, port);
        }
        var known = silentPorts.get(List.of(address, port));
        if (known != null) {
            throw known;
        }
        // A login takes several round trips, so it covers the latency of a slow link.
        long limit = Math.max(
                FROM_A_PEER.toNanos(),
                loginNanos.values().stream().min(Long::compare).orElse(0L));
        long end = System.nanoTime() + limit;
        try {
            return DaemonThreads.call(
                    "kha-tunnel", () -> System.nanoTime() - end >= 0, () -> open(connection, address, port));
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException("opening a tunnel").initCause(e);
            }
            String why = "no connection in " + TimeUnit.NANOSECONDS.toMillis(limit) + " ms";
            var silent = new TransportException(Kind.UNREACHABLE, through.name(), why, new SocketTimeoutException(why));
            silentPorts.put(List.of(address, port), silent);
            throw silent;
        }
    }

    private static Tunnel open(Connection connection, String address, int port) throws IOException {
        try {
            return connection.tunnel(address, port);
        } catch (InterruptedException e) {
            throw (IOException) new InterruptedIOException().initCause(e);
        }
    }
}
