package io.kha.k8s.internal.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Private keys in PEM, as kubeconfigs have them, by the JDK alone, which reads PKCS#8: PKCS#1 (RSA) and SEC 1 (elliptic curves) are the
 * inner part of that. Bouncy Castle would read them too, at the cost of a third of a second in a new JVM.
 */
final class PrivateKeys {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
    private static final byte[] VERSION = HexFormat.of().parseHex("020100");
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;

    private PrivateKeys() {}

    /** The one key of a text; what is thrown shows nothing of it. */
    static PrivateKey read(byte[] text) throws GeneralSecurityException {
        var pem = PEM.matcher(new String(text, StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new InvalidKeySpecException("no private key in PEM");
        }
        var der = Base64.getMimeDecoder().decode(pem.group(2));
        return switch (pem.group(1)) {
            case "RSA " -> key("RSA", pkcs8(RSA, der));
            case "EC " -> key("EC", pkcs8(join(EC, curve(der)), der));
            default -> ofAnyKind(der);
        };
    }

    private static PrivateKey ofAnyKind(byte[] pkcs8) throws GeneralSecurityException {
        for (var algorithm : List.of("RSA", "EC", "EdDSA")) {
            try {
                return key(algorithm, pkcs8);
            } catch (InvalidKeySpecException _) {
                continue; // of another kind
            }
        }
        throw new InvalidKeySpecException("a private key of a kind that TLS does not know");
    }

    private static PrivateKey key(String algorithm, byte[] pkcs8) throws GeneralSecurityException {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    private static byte[] pkcs8(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, join(VERSION, der(SEQUENCE, algorithm), der(OCTETS, key)));
    }

    /** The curve's name in a SEC 1 key: {@code SEQUENCE {1, OCTET STRING, [0] {name}, ..}}, all of it under 128 bytes but for the whole. */
    private static byte[] curve(byte[] sec1) throws InvalidKeySpecException {
        int inner = sec1[1] < 0 ? 2 + (sec1[1] & 0x7f) : 2;
        int name = inner + VERSION.length + 2 + sec1[inner + VERSION.length + 1];
        if (name >= sec1.length || (sec1[name] & 0xff) != 0xa0) {
            throw new InvalidKeySpecException("an EC key that does not name its curve");
        }
        return Arrays.copyOfRange(sec1, name + 2, name + 2 + sec1[name + 1]);
    }

    private static byte[] der(int tag, byte[] content) {
        int length = content.length;
        var head = length < 128
                ? new byte[] {(byte) tag, (byte) length}
                : length < 256
                        ? new byte[] {(byte) tag, (byte) 0x81, (byte) length}
                        : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
        return join(head, content);
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (var part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
