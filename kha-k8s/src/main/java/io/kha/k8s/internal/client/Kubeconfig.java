package io.kha.k8s.internal.client;

import io.kha.Secret;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.json.Yamls;
import io.kha.transport.TransportException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * An administrator's kubeconfig that carries all it needs: the cluster's CA, and a client certificate or a token. One that names files
 * or programs of another machine is refused, and so is one that does not verify the server.
 */
public final class Kubeconfig {
    private final Server server;
    private final SSLSocketFactory tls;
    private final @Nullable Identity identity;
    private final String token;

    private Kubeconfig(Server server, byte[] authority, @Nullable Identity identity, String token)
            throws GeneralSecurityException, IOException {
        this.server = server;
        this.identity = identity;
        this.token = token;
        var context = SSLContext.getInstance("TLS");
        context.init(
                identity == null ? new KeyManager[0] : new KeyManager[] {identity},
                trusting(authority).getTrustManagers(),
                null);
        this.tls = context.getSocketFactory();
    }

    /**
     * Reads one.
     *
     * @throws TransportException when it cannot be used; the message shows nothing of its credentials
     */
    public static Kubeconfig of(Secret kubeconfig) {
        try {
            return of(Yamls.read(kubeconfig.revealText()));
        } catch (YAMLException _) {
            throw refused("is not YAML"); // the cause would quote it
        } catch (TransportException e) {
            throw e;
        } catch (GeneralSecurityException | IOException | RuntimeException _) {
            throw refused("has a certificate or a key that cannot be read");
        }
    }

    private static Kubeconfig of(Doc config) throws GeneralSecurityException, IOException {
        var context = named(config, "context", config.text("current-context"));
        var cluster = named(config, "cluster", context.text("cluster"));
        var user = named(config, "user", context.text("user"));
        var server = server(cluster.text("server"));
        var authority = cluster.text("certificate-authority-data");
        if (authority.isEmpty()) {
            throw refused("carries no certificate-authority-data");
        }
        var certificate = user.text("client-certificate-data");
        var key = user.text("client-key-data");
        var shown = !certificate.isEmpty() && !key.isEmpty();
        var token = shown ? "" : user.text("token").strip();
        if (!shown && token.isEmpty()) {
            throw refused("carries neither client-certificate-data with client-key-data nor a token");
        }
        var identity = shown ? Identity.of(decoded(certificate), decoded(key)) : null;
        return new Kubeconfig(server, decoded(authority), identity, token);
    }

    private static Server server(String url) {
        try {
            var server = Server.of(url);
            if (server.tls()) {
                return server;
            }
        } catch (IllegalArgumentException _) {
            // refused below, as http is
        }
        throw refused("names no https server in its current context");
    }

    private static TrustManagerFactory trusting(byte[] authority) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var each :
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(authority))) {
            store.setCertificateEntry("ca" + store.size(), each);
        }
        if (store.size() == 0) {
            throw new CertificateException("no certificate");
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust;
    }

    /** The server that it names. */
    public Server server() {
        return server;
    }

    /** TLS on an open connection, once the other end has shown a certificate of this cluster with the server's name. */
    SSLSocket tls(Socket connection, Server to) throws IOException {
        var socket = (SSLSocket) tls.createSocket(connection, to.host(), to.port(), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** The headers of each request: host and, with TLS, credentials. */
    Map<String, String> headers(Server to) {
        var headers = new LinkedHashMap<String, String>();
        headers.put("Host", to.toString());
        headers.put("User-Agent", "kha");
        if (!token.isEmpty() && to.tls()) {
            headers.put("Authorization", "Bearer " + token);
        }
        return headers;
    }

    /** Takes the key away; connections have been closed before. */
    void forget() {
        if (identity != null) {
            identity.forget();
        }
    }

    private static Doc named(Doc config, String kind, String name) {
        return config.at(kind + "s").items().stream()
                .filter(d -> d.text("name").equals(name))
                .map(d -> d.at(kind))
                .findFirst()
                .orElseThrow(() -> refused("has no " + kind + " \"" + name + "\""));
    }

    private static byte[] decoded(String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    private static TransportException refused(String what) {
        return new TransportException(
                TransportException.Kind.REFUSED,
                "kubernetes-api",
                "the kubeconfig " + what + ": use /etc/kubernetes/admin.conf as kubeadm made the file");
    }
}
