package io.kha.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** A simulated master's API server on the loopback, with that master's certificates. It answers only GET. */
final class TrainingApi {
    private static final String PKI = "/etc/kubernetes/pki/";

    private TrainingApi() {}

    /** Returns the port on which one connection is accepted. */
    @SuppressWarnings("FutureReturnValueIgnored") // a failure ends the connection, and the client reports that
    static int serveOnce(SimulatedHost master) {
        try {
            var listener = (SSLServerSocket) tls(master)
                    .getServerSocketFactory()
                    .createServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
            listener.setNeedClientAuth(true);
            var thread = Executors.newSingleThreadExecutor();
            thread.submit(() -> {
                try (listener;
                        var socket = listener.accept()) {
                    answer(socket, master.fleet());
                }
                return null;
            });
            thread.shutdown();
            return listener.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void answer(Socket socket, SimulatedFleet fleet) throws IOException {
        socket.setTcpNoDelay(true);
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
        var path = "";
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("GET ")) {
                path = line.split(" ", -1)[1];
            } else if (line.isEmpty()) {
                var answer = fleet.ask("GET", path, "", "");
                var body = new ByteArrayOutputStream();
                try (var packed = new GZIPOutputStream(body)) {
                    packed.write(answer.body().getBytes(UTF_8));
                }
                var head = "HTTP/1.1 " + answer.status() + " \r\nContent-Encoding: gzip\r\nContent-Length: "
                        + body.size() + "\r\n\r\n";
                socket.getOutputStream().write((head + body.toString(ISO_8859_1)).getBytes(ISO_8859_1));
            }
        }
    }

    private static SSLContext tls(SimulatedHost master) throws IOException, GeneralSecurityException {
        var password = new char[0];
        var store = KeyStore.getInstance("JKS");
        store.load(null, password);
        try (var pem = new PEMParser(new StringReader(master.text(PKI + "apiserver.key")))) {
            var key = new JcaPEMKeyConverter().getPrivateKey(((PEMKeyPair) pem.readObject()).getPrivateKeyInfo());
            store.setKeyEntry("server", key, password, new Certificate[] {certificate(master, "apiserver.crt")});
        }
        store.setCertificateEntry("clients", certificate(master, "ca.crt"));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    private static Certificate certificate(SimulatedHost master, String name) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(master.text(PKI + name).getBytes(ISO_8859_1)));
    }
}
