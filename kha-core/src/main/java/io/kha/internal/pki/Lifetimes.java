package io.kha.internal.pki;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;

/** Reads how long certificates are valid. */
public final class Lifetimes {
    private Lifetimes() {}

    /**
     * The period in which a certificate is valid.
     *
     * @param begin the first moment
     * @param end the last moment
     */
    public record Lifetime(Instant begin, Instant end) {
        /** The length of the whole period. */
        public Duration length() {
            return Duration.between(begin, end);
        }
    }

    /**
     * The lifetime of the certificate that ends first.
     *
     * @param pem certificates, at least one
     * @throws BadPemException when a certificate cannot be read
     */
    public static Lifetime first(String pem) {
        return Certificates.read(pem).stream()
                .map(Lifetimes::of)
                .min(Comparator.comparing(Lifetime::end))
                .orElseThrow();
    }

    public static Lifetime of(X509Certificate certificate) {
        return new Lifetime(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
