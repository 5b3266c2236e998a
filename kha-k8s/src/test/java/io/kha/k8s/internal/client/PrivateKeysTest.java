package io.kha.k8s.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kubernetes.client.util.SSLUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateKeysTest {

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"RSA 2048", "RSA 4096", "EC secp256r1", "EC secp384r1", "EC secp521r1", "Ed25519"})
    void everyKindIsReadInEveryForm(String kind) throws Exception {
        var words = kind.split(" ");
        var generator = KeyPairGenerator.getInstance(words[0]);
        if (words[0].equals("EC")) {
            generator.initialize(new ECGenParameterSpec(words[1]));
        } else if (words.length > 1) {
            generator.initialize(Integer.parseInt(words[1]));
        }
        var pair = generator.generateKeyPair();
        var key = pair.getPrivate();
        var pkcs8 = "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key.getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        assertEquals(key, PrivateKeys.read(pkcs8.getBytes(StandardCharsets.US_ASCII)));
        if (key instanceof ECPrivateKey ec) {
            var read = assertInstanceOf(ECPrivateKey.class, PrivateKeys.read(sec1(ec, pair.getPublic())));
            assertEquals(ec.getS(), read.getS());
            assertEquals(ec.getParams(), read.getParams());
        } else if (words[0].equals("RSA")) {
            assertEquals(key, PrivateKeys.read(SSLUtils.dumpKey(key)));
        }
    }

    /** As Go and OpenSSL write it: with the curve's name and the public key. */
    private static byte[] sec1(ECPrivateKey key, PublicKey half) throws IOException {
        var curve = PrivateKeyInfo.getInstance(key.getEncoded())
                .getPrivateKeyAlgorithm()
                .getParameters();
        var bits = key.getParams().getOrder().bitLength();
        var der = new org.bouncycastle.asn1.sec.ECPrivateKey(
                        bits,
                        key.getS(),
                        SubjectPublicKeyInfo.getInstance(half.getEncoded()).getPublicKeyData(),
                        curve)
                .getEncoded();
        return ("-----BEGIN EC PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(der)
                        + "\n-----END EC PRIVATE KEY-----\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void whatIsNoKeyIsNotShown() {
        for (var text : new String[] {"s3cr3t", "-----BEGIN PRIVATE KEY-----\ns3cr3t++\n-----END PRIVATE KEY-----"}) {
            var e = assertThrows(
                    GeneralSecurityException.class, () -> PrivateKeys.read(text.getBytes(StandardCharsets.US_ASCII)));
            assertFalse(e.toString().contains("s3cr3t"), e::toString);
        }
    }
}
