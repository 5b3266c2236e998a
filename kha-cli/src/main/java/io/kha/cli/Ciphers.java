package io.kha.cli;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import javax.crypto.Cipher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/** Loads the JDK's code for SSH and TLS on another core, while the definition is read. */
final class Ciphers {
    private Ciphers() {}

    @SuppressWarnings(
            "FutureReturnValueIgnored") // an algorithm that is missing is reported by the connection that needs it
    static void preload() {
        ForkJoinPool.commonPool().submit(Ciphers::load);
    }

    private static SSLEngineResult load() throws GeneralSecurityException, SSLException {
        Cipher.getInstance("AES/GCM/NoPadding");
        for (var curve : List.of("X25519", "Ed25519")) {
            KeyPairGenerator.getInstance(curve).generateKeyPair();
        }
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[0], null);
        var client = tls.createSSLEngine();
        client.setUseClientMode(true);
        // The first ClientHello computes the tables of P-256. This one goes nowhere.
        return client.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(client.getSession().getPacketBufferSize()));
    }
}
