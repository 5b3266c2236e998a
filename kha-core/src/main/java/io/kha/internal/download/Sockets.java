package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.internal.util.BulkStream;
import io.kha.internal.util.DaemonThreads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Opens sockets whose waits end when the server is silent for too long, or when the download is stopped. */
final class Sockets {
    private Sockets() {}

    /** Tries all addresses of the host in turn, each time with more patience: one family may be dead. */
    static Socket connect(URI server, Duration stall, Watcher watcher) throws IOException {
        var found = DaemonThreads.call(
                "kha-dns", watcher::isCancelled, () -> InetAddress.getAllByName(Addresses.host(server)));
        var left = new ArrayList<>(List.of(found));
        var start = System.nanoTime();
        for (long millis = 1000; ; millis = Math.min(2 * millis, 4000)) {
            for (var address : List.copyOf(left)) {
                requireGoingOn(start, stall, watcher);
                var socket = new Watched(stall, watcher);
                try {
                    socket.setSoTimeout(Stop.MILLIS);
                    int timeout = (int) millis;
                    return DaemonThreads.call("kha-connect", watcher::isCancelled, () -> {
                        socket.connect(new InetSocketAddress(address, Addresses.port(server)), timeout);
                        return socket;
                    });
                } catch (SocketTimeoutException _) {
                    socket.close();
                } catch (IOException e) {
                    socket.close();
                    left.remove(address);
                    if (left.isEmpty()) {
                        throw e;
                    }
                }
            }
        }
    }

    private static void requireGoingOn(long start, Duration stall, Watcher watcher) throws IOException {
        if (Stop.isAsked(watcher)) {
            throw new InterruptedIOException("stopped");
        }
        if (System.nanoTime() - start > stall.toNanos()) {
            throw new SocketTimeoutException("no answer for " + Math.max(1, stall.toSeconds()) + " s");
        }
    }

    /** Puts TLS on a socket, and checks the server's certificate and name. Closing the result closes both. */
    static Socket secure(Socket plain, URI server, String authorities) throws IOException {
        var socket = (SSLSocket)
                factory(authorities).createSocket(plain, Addresses.host(server), Addresses.port(server), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    static SSLSocketFactory factory(String authorities) {
        try {
            if (authorities.isBlank()) {
                return SSLContext.getDefault().getSocketFactory();
            }
            var all = new ArrayList<Certificate>(CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(authorities.strip().getBytes(StandardCharsets.UTF_8))));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            for (var manager : trust.getTrustManagers()) {
                if (manager instanceof X509TrustManager usual) {
                    all.addAll(List.of(usual.getAcceptedIssuers()));
                }
            }
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (var certificate : all) {
                store.setCertificateEntry(String.valueOf(store.size()), certificate);
            }
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw ErrorCode.INVALID_FILE.exception(
                    "cannot read the CA certificates for downloads (" + e.getMessage() + ")",
                    "give certificates in PEM",
                    e);
        }
    }

    /** TLS reads through {@link #getInputStream()} too, so it never sees the short timeouts. */
    private static final class Watched extends Socket {
        private final Duration stall;
        private final Watcher watcher;

        Watched(Duration stall, Watcher watcher) {
            super(Proxy.NO_PROXY);
            this.stall = stall;
            this.watcher = watcher;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            var in = super.getInputStream();
            return new BulkStream() {
                @Override
                public int read(byte[] into, int from, int most) throws IOException {
                    var start = System.nanoTime();
                    requireGoingOn(start, stall, watcher);
                    while (true) {
                        try {
                            return in.read(into, from, most);
                        } catch (SocketTimeoutException _) {
                            requireGoingOn(start, stall, watcher);
                        }
                    }
                }
            };
        }
    }
}
