package io.kha.examples;

import io.kha.Cluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Ten requests a second, each on a new connection and none repeated. */
final class Load implements AutoCloseable {
    private static final int PATIENCE_MS = 2000;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(32);
    private final AtomicInteger sent = new AtomicInteger();
    private final List<String> failed = new CopyOnWriteArrayList<>();
    private final long begun = System.nanoTime();

    /** Begins to ask for a path; an answer counts if it has the status 200 and comes within two seconds. */
    Load(SocketFactory sockets, InetSocketAddress server, String path) {
        var unused = threads.scheduleAtFixedRate(
                () -> threads.execute(() -> ask(sockets, server, path)), 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Reads through etcd what everybody may read, at a cluster's endpoint. */
    static Load onApi(Cluster cluster, String authority) throws GeneralSecurityException, IOException {
        var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(authority.getBytes(StandardCharsets.UTF_8))));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return new Load(
                tls.getSocketFactory(),
                new InetSocketAddress(
                        cluster.endpoint().address(), cluster.endpoint().port()),
                "/api/v1/namespaces/kube-public/configmaps/cluster-info");
    }

    private void ask(SocketFactory sockets, InetSocketAddress server, String path) {
        long at = System.nanoTime();
        String said;
        try (var socket = sockets.createSocket()) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.connect(server, PATIENCE_MS);
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            said = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
        } catch (IOException e) {
            said = e.toString();
        }
        long took = (System.nanoTime() - at) / 1_000_000;
        sent.incrementAndGet();
        if (!said.endsWith(" 200") || took > PATIENCE_MS) {
            failed.add("at " + (at - begun) / 1_000_000_000 + " s, after " + took + " ms: " + said);
        }
    }

    /** The share of requests that failed. */
    double failures() {
        return failed.size() / (double) sent.get();
    }

    @Override
    public String toString() {
        return failed.size() + " of " + sent + " requests failed "
                + failed.stream().limit(40).toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
