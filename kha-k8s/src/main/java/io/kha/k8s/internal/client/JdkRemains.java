package io.kha.k8s.internal.client;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPrivateKeySpec;

/** Overwrites what the JDK keeps of a closed connection in static fields, keys among it. */
final class JdkRemains {
    private static final BigInteger NOBODYS = BigInteger.valueOf(3);

    private JdkRemains() {}

    /**
     * Makes the JDK forget the private exponent of a key that has signed. It keeps it with the modulus for the next signature, and drops it
     * when one comes with the same modulus and another exponent. To be called while the key lives: later the JDK cannot find the place
     * any more, and empties it only when another key signs.
     */
    static void replaceExponent(RSAPublicKey key) {
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(
                    KeyFactory.getInstance("RSA").generatePrivate(new RSAPrivateKeySpec(key.getModulus(), NOBODYS)));
            signature.update(new byte[1]);
            signature.sign();
        } catch (GeneralSecurityException _) {
            return; // a provider that does not take such a key is not the one that keeps them
        }
    }
}
