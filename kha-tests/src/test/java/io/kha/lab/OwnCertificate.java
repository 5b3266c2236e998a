package io.kha.lab;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Servers of tests with a certificate that they have signed themselves. */
final class OwnCertificate {
    private OwnCertificate() {}

    /** A server that is not started yet. The folder's file {@code crt} gets its certificate, for a name such as {@code IP:10.0.0.1}. */
    static HttpsServer server(InetSocketAddress address, String name, Path folder)
            throws IOException, GeneralSecurityException {
        new OutsideAuthority(folder)
                .sh(
                        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -addext 'subjectAltName=" + name
                                + "' -keyout key -out crt; openssl pkcs12 -export -inkey key -in crt -out store -passout pass:lab");
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(folder.resolve("store").toFile(), "lab".toCharArray()), "lab".toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        var server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }
}
