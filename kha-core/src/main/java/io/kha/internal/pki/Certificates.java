package io.kha.internal.pki;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.encoders.Base64;
import org.bouncycastle.util.encoders.DecoderException;

/** Reads and writes certificates in PEM form. */
final class Certificates {
    private Certificates() {}

    static String write(X509Certificate certificate) {
        try {
            return Pem.write("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate cannot be encoded", e);
        }
    }

    /**
     * Reads all certificates of a text, at least one, in order. Refuses a private key among them, because such files are not kept secret.
     */
    static List<X509Certificate> read(String pem) {
        var certificates = new ArrayList<X509Certificate>();
        for (var block : Pem.read(pem)) {
            if (block.getType().endsWith("PRIVATE KEY")) {
                throw new BadPemException(
                        "found a private key among the certificates; keep the key in a separate file");
            }
            if (!block.getType().equals("CERTIFICATE")) {
                throw new BadPemException("expected certificates, found " + block.getType());
            }
            certificates.add(parse(block.getContent()));
        }
        if (certificates.isEmpty()) {
            throw new BadPemException("no certificate found");
        }
        return certificates;
    }

    /** The first certificate of a text, which is the server's own in a chain. */
    static X509Certificate first(String pem) {
        return read(pem).getFirst();
    }

    /** The CA certificates of a text, found by basicConstraints and not by their order. */
    static List<X509Certificate> authorities(String pem) {
        return read(pem).stream().filter(c -> c.getBasicConstraints() >= 0).toList();
    }

    /** The certificate in the base64 of a PEM block; empty if it is damaged. */
    static Optional<X509Certificate> decoded(String base64) {
        try {
            return Optional.of(parse(Base64.decode(base64)));
        } catch (BadPemException | DecoderException _) {
            return Optional.empty();
        }
    }

    private static X509Certificate parse(byte[] der) {
        try {
            var in = new ByteArrayInputStream(der);
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            if (in.available() > 0) {
                throw new BadPemException("other data follows the certificate");
            }
            return certificate;
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new BadPemException("the certificate cannot be read: " + e.getMessage());
        }
    }
}
