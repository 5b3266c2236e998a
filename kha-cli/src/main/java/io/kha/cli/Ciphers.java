package io.kha.cli;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import javax.crypto.Cipher;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/** Loads the JDK's code for SSH and TLS on another core, while the definition is read. */
final class Ciphers {
    private Ciphers() {}

    @SuppressWarnings(
            "FutureReturnValueIgnored") // an algorithm that is missing is reported by the connection that needs it
    static void preload() {
        ForkJoinPool.commonPool().submit(Ciphers::load);
    }

    private static SSLEngine load() throws GeneralSecurityException {
        Cipher.getInstance("AES/GCM/NoPadding");
        for (var curve : List.of("X25519", "Ed25519")) {
            KeyPairGenerator.getInstance(curve).generateKeyPair();
        }
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[0], null);
        return tls.createSSLEngine();
    }
}
