package io.kha.lab;

import io.kha.Host;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Reads through etcd from each master's API server, twice a second and without kha, to tell when the API has answered. */
final class ApiProbes implements AutoCloseable {
    private static final int PATIENCE_MS = 3000;
    private static final String PUBLIC = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final SocketFactory SOCKETS = unverified();

    /** The status is 0 if there was no answer; the body then says why. */
    record Answer(int status, String body) {}

    private final Queue<Instant> answered = new ConcurrentLinkedQueue<>();
    private final Instant begun = Instant.now();
    private final ScheduledExecutorService threads;

    ApiProbes(List<Host> masters) {
        threads = Executors.newScheduledThreadPool(masters.size());
        for (var master : masters) {
            var _ = threads.scheduleWithFixedDelay(() -> probe(master), 0, 500, TimeUnit.MILLISECONDS);
        }
    }

    private void probe(Host master) {
        if (ask(master, PUBLIC, "", "").status() == 200) {
            answered.add(Instant.now());
        }
    }

    /** The longest time between these moments in which no API server gave an answer. */
    Duration longestSilence(Instant from, Instant until) {
        var longest = Duration.ZERO;
        var last = from;
        for (var at : answered.stream()
                .filter(it -> it.isAfter(from) && it.isBefore(until))
                .sorted()
                .toList()) {
            longest = longer(longest, Duration.between(last, at));
            last = at;
        }
        return longer(longest, Duration.between(last, until));
    }

    Duration longestSilence() {
        return longestSilence(begun, Instant.now());
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /** Sends one request on a new connection: anonymous if the token is empty, and a GET if the JSON is. */
    static Answer ask(Host master, String path, String token, String json) {
        var request = (json.isEmpty() ? "GET " : "POST ") + path + " HTTP/1.0\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n")
                + (json.isEmpty() ? "" : "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n")
                + "\r\n" + json;
        try (var socket = SOCKETS.createSocket()) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.connect(new InetSocketAddress(master.address(), 6443), PATIENCE_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            var said = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return said.matches("(?s)HTTP/1\\.. \\d{3}.*")
                    ? new Answer(Integer.parseInt(said.substring(9, 12)), said.replaceFirst("(?s).*?\r\n\r\n", ""))
                    : new Answer(0, said);
        } catch (IOException e) {
            return new Answer(0, e.toString());
        }
    }

    /** Takes any certificate of the lab's hosts, because the probes begin before the cluster has a CA. */
    private static SocketFactory unverified() {
        var any = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        try {
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {any}, null);
            return tls.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
