package io.kha.internal.pki;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;

/** Converts certificates and keys in binary form (DER), as Windows and {@code openssl -outform DER} write them, to PEM. */
public final class DerText {
    private static final byte SEQUENCE = 0x30;

    private DerText() {}

    /** Converts DER to PEM; returns other content unchanged. */
    public static byte[] pem(byte[] given) {
        if (given.length == 0 || given[0] != SEQUENCE) {
            return given;
        }
        try {
            return ASN1Primitive.fromByteArray(given) instanceof ASN1Sequence s && s.size() > 1
                    ? Pem.write(type(s), given).getBytes(StandardCharsets.US_ASCII)
                    : given;
        } catch (IOException _) {
            return given; // the caller's parser reports what is wrong
        }
    }

    private static String type(ASN1Sequence parts) {
        if (parts.getObjectAt(0) instanceof ASN1Sequence) {
            return parts.size() == 2 ? "ENCRYPTED PRIVATE KEY" : "CERTIFICATE";
        }
        var second = parts.getObjectAt(1);
        return second instanceof ASN1Sequence
                ? "PRIVATE KEY"
                : second instanceof ASN1OctetString ? "EC PRIVATE KEY" : "RSA PRIVATE KEY";
    }
}
