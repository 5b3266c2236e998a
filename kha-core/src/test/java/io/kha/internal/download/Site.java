package io.kha.internal.download;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server on loopback whose answers a test writes byte by byte, so that they can be as bad as real ones. */
@SuppressWarnings("TimeInStaticInitializer") // the certificates serve for one run
final class Site implements AutoCloseable {
    private static final KeyPair KEY = KeyMaker.ecdsa(new SecureRandom()).make();
    static final CertificateAuthority AUTHORITY = new Issuer(new SecureRandom(), KeyMaker.ecdsa(new SecureRandom()))
            .authority("sites", Duration.ofDays(2), Instant.now());
    static final Leaf LEAF = new Issuer(new SecureRandom(), () -> KEY)
            .leaf(
                    AUTHORITY,
                    LeafRequest.host(Profile.SERVER, "site", List.of("127.0.0.1", "site.test"))
                            .validity(Duration.ofDays(1)),
                    Instant.now());

    final List<Request> requests = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ServerSocket server;
    private final String scheme;

    interface Handler {
        void answer(Request request) throws Exception;
    }

    /** The number counts from 0. */
    record Request(int number, String line, Map<String, String> headers, Socket socket) {
        String path() {
            return line.split(" ", -1)[1];
        }

        String header(String name) {
            return headers.getOrDefault(name, "");
        }

        void send(int status, byte[] body, String... more) throws IOException {
            cut(status, body, body.length, more);
        }

        void send(int status, String body, String... more) throws IOException {
            send(status, body.getBytes(ISO_8859_1), more);
        }

        void cut(int status, byte[] body, int sent, String... more) throws IOException {
            var head = new StringBuilder("HTTP/1.1 " + status + " X\r\nConnection: close\r\n");
            Arrays.stream(more).forEach(header -> head.append(header).append("\r\n"));
            write(head + "Content-Length: " + body.length + "\r\n\r\n");
            socket.getOutputStream().write(body, 0, sent);
        }

        void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        }

        /** The part that the request asks for, as RFC 9110 says in 14.2 and 13.1.5. */
        void sendRange(byte[] file, String tag) throws IOException {
            if (header("range").isEmpty() || !List.of("", tag).contains(header("if-range"))) {
                send(200, file, "ETag: " + tag);
                return;
            }
            var from = Integer.parseInt(header("range").replaceAll("\\D", ""));
            if (from >= file.length) {
                send(416, "", "Content-Range: bytes */" + file.length);
                return;
            }
            var range = "Content-Range: bytes " + from + "-" + (file.length - 1) + "/" + file.length;
            send(206, Arrays.copyOfRange(file, from, file.length), range);
        }

        /** Says nothing until the client closes the connection. */
        void stall() throws IOException {
            socket.getInputStream().readAllBytes();
        }

        /** Answers a CONNECT, whatever it names, with a tunnel to a port of loopback. */
        void tunnel(int port) throws IOException {
            try (var far = new Socket(InetAddress.getLoopbackAddress(), port)) {
                write("HTTP/1.1 200 Connection established\r\n\r\n");
                start(() -> {
                    try (far) {
                        socket.getInputStream().transferTo(far.getOutputStream());
                    }
                });
                far.getInputStream().transferTo(socket.getOutputStream());
            }
        }
    }

    private Site(ServerSocket server, String scheme, Handler handler) {
        this.server = server;
        this.scheme = scheme;
        start(() -> {
            while (!server.isClosed()) {
                var socket = server.accept();
                sockets.add(socket);
                start(() -> {
                    try (socket) {
                        handler.answer(read(socket));
                    }
                });
            }
        });
    }

    static Site http(Handler handler) throws IOException {
        return new Site(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), "http", handler);
    }

    static Site https(Handler handler) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        var chain = CertificateText.read(LEAF.certificate()).toArray(Certificate[]::new);
        store.setKeyEntry("site", KEY.getPrivate(), new char[0], chain);
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        var server = context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        return new Site(server, "https", handler);
    }

    int port() {
        return server.getLocalPort();
    }

    URI at(String path) {
        return URI.create(scheme + "://127.0.0.1:" + port() + path);
    }

    List<String> headers(String name) {
        return requests.stream().map(request -> request.header(name)).toList();
    }

    private Request read(Socket socket) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            var c = socket.getInputStream().read();
            if (c < ' ' && c != '\r' && c != '\n') {
                throw new IOException("not a request");
            }
            head.append((char) c);
        }
        var lines = head.toString().strip().lines().toList();
        var headers = new HashMap<String, String>();
        for (var line : lines.subList(1, lines.size())) {
            var parts = line.split(": ", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
        }
        synchronized (requests) {
            var request = new Request(requests.size(), lines.getFirst(), headers, socket);
            requests.add(request);
            return request;
        }
    }

    private interface Work {
        void run() throws Exception;
    }

    private static void start(Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | UncheckedIOException _) {
                return; // the client or the test has ended the connection
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (var socket : sockets) {
            socket.close();
        }
    }
}
