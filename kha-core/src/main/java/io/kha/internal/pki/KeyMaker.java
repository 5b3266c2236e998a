package io.kha.internal.pki;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/** Makes key pairs: new random ones on real runs, pooled ones in simulations. */
@FunctionalInterface
public interface KeyMaker {

    /** Makes a key pair that no other call returns. */
    KeyPair make();

    /** Makes RSA keys of 2048 bits. Every Kubernetes release reads them, and old releases need RSA for service-account keys. */
    static KeyMaker rsa(SecureRandom random) {
        return of("RSA", 2048, random);
    }

    /** Makes ECDSA keys on the curve P-256. */
    static KeyMaker ecdsa(SecureRandom random) {
        return of("EC", 256, random);
    }

    private static KeyMaker of(String algorithm, int bits, SecureRandom random) {
        return () -> {
            try {
                var generator = KeyPairGenerator.getInstance(algorithm);
                generator.initialize(bits, random);
                return generator.generateKeyPair();
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("this Java platform has no " + algorithm, e);
            }
        };
    }
}
