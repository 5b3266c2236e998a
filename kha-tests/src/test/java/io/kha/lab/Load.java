package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Endpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Ten requests a second, each on a new connection and none repeated. */
final class Load implements AutoCloseable {
    private static final int PATIENCE_MS = 2000;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(32);
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicLong slowestMs = new AtomicLong();
    private final List<String> failed = new CopyOnWriteArrayList<>();
    private final List<Instant> unanswered = new CopyOnWriteArrayList<>();
    private final long begun = System.nanoTime();

    /** Begins to ask for paths in turn; an answer counts if it has the status 200 and comes within two seconds. */
    Load(SocketFactory sockets, InetSocketAddress server, String... paths) {
        // One at a time at first: a JVM's first handshakes are so slow that ten a second would wait for each other.
        for (int i = 0; i < 30; i++) {
            ask(sockets, server, paths[0]);
        }
        var turn = new AtomicInteger();
        var _ = threads.scheduleAtFixedRate(
                () -> threads.execute(() -> ask(sockets, server, paths[turn.getAndIncrement() % paths.length])),
                0,
                100,
                TimeUnit.MILLISECONDS);
    }

    /** Reads through etcd what everybody may read, at a cluster's endpoint. */
    static Load onApi(Cluster cluster, String authority) throws GeneralSecurityException, IOException {
        return onApi(cluster.endpoint(), authority);
    }

    static Load onApi(Endpoint endpoint, String authority) throws GeneralSecurityException, IOException {
        return onApi(endpoint, authority, new String[] {"/api/v1/namespaces/kube-public/configmaps/cluster-info"});
    }

    static Load onApi(Cluster cluster, String authorities, String[] paths)
            throws GeneralSecurityException, IOException {
        return onApi(cluster.endpoint(), authorities, paths);
    }

    private static Load onApi(Endpoint endpoint, String authorities, String[] paths)
            throws GeneralSecurityException, IOException {
        var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (var ca : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(authorities.getBytes(StandardCharsets.UTF_8)))) {
            trusted.setCertificateEntry("ca-" + trusted.size(), ca);
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return new Load(tls.getSocketFactory(), new InetSocketAddress(endpoint.address(), endpoint.port()), paths);
    }

    private void ask(SocketFactory sockets, InetSocketAddress server, String path) {
        long at = System.nanoTime();
        String said;
        try (var socket = sockets.createSocket()) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.connect(server, PATIENCE_MS);
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            said = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
            said += said.isEmpty() || said.endsWith(" 200") ? "" : " (" + cause(socket) + ")";
        } catch (IOException e) {
            said = e.toString();
        }
        long took = (System.nanoTime() - at) / 1_000_000;
        sent.incrementAndGet();
        slowestMs.accumulateAndGet(took, Math::max);
        if (!said.endsWith(" 200")) {
            unanswered.add(Instant.now().minusMillis(took));
        }
        if (!said.endsWith(" 200") || took > PATIENCE_MS) {
            failed.add("at " + (at - begun) / 1_000_000_000 + " s, after " + took + " ms: " + said);
        }
    }

    /** The body of an answer that is an error, in one line. */
    private static String cause(Socket socket) {
        try {
            return new String(socket.getInputStream().readNBytes(2000), StandardCharsets.UTF_8)
                    .replaceFirst("(?s).*?\r\n\r\n", "")
                    .replaceAll("\\s+", " ");
        } catch (IOException e) {
            return "no body: " + e;
        }
    }

    /** Asserts that no answer was an error and no certificate wrong, and that at most one request in a hundred was late or cut off. */
    void assertOnlyReconnects() {
        System.out.println("  through the endpoint: " + this);
        assertTrue(
                failures() <= 0.01
                        && failed.stream().noneMatch(failure -> failure.matches(".*(HTTP/1\\.. (?!200)|PKIX).*")),
                this::toString);
    }

    /**
     * Asserts that every connection was accepted, and that no answer was an error. A connection that is open while the VIP moves cannot go
     * on: the next master resets it, or its answer never comes. Each move may cost two requests in that way.
     */
    void assertNoneRefused(int moves) {
        System.out.println("  through the endpoint: " + this);
        assertTrue(
                failed.size() <= 2 * moves
                        && failed.stream().allMatch(failure -> failure.matches(".*(Connection reset|Read timed out)")),
                this::toString);
    }

    /** From the first to the last request of a series that failed. */
    record Outage(Instant from, Instant until) {
        double seconds() {
            return Duration.between(from, until).toMillis() / 1e3;
        }

        boolean isAround(Instant moment) {
            return moment.isAfter(from.minusSeconds(3)) && moment.isBefore(until.plusSeconds(3));
        }

        String since(Instant begun) {
            return "down for " + seconds() + " s from second "
                    + Duration.between(begun, from).toSeconds();
        }
    }

    /** The times of a second or more in which requests kept failing. An answer that was only late does not count. */
    List<Outage> outages() {
        var all = new ArrayList<Outage>();
        for (var at : List.copyOf(unanswered).stream().sorted().toList()) {
            int last = all.size() - 1;
            if (last >= 0 && at.isBefore(all.get(last).until().plusSeconds(1))) {
                all.set(last, new Outage(all.get(last).from(), at));
            } else {
                all.add(new Outage(at, at));
            }
        }
        return all.stream().filter(outage -> outage.seconds() >= 1).toList();
    }

    /** The share of requests that failed. */
    double failures() {
        return failed.size() / (double) sent.get();
    }

    @Override
    public String toString() {
        return failed.size() + " of " + sent + " requests failed "
                + failed.stream().limit(200).toList() + ", and the slowest took " + slowestMs + " ms";
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
