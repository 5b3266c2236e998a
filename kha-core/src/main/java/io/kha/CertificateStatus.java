package io.kha;

import io.kha.internal.util.Shown;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** A certificate in a file on a host. Immutable. */
public final class CertificateStatus implements JsonDocument {
    private final String host;
    private final String file;
    private final X509Certificate certificate;

    CertificateStatus(String host, String file, X509Certificate certificate) {
        this.host = Shown.visible(host);
        this.file = Shown.visible(file);
        this.certificate = Objects.requireNonNull(certificate, "certificate");
    }

    /** The host's name. */
    public String host() {
        return host;
    }

    /** The path on the host: a certificate file, or a kubeconfig that contains a certificate. */
    public String file() {
        return file;
    }

    /** The subject, such as {@code CN=kube-apiserver}. */
    public String subject() {
        return Shown.visible(certificate.getSubjectX500Principal().getName());
    }

    /** The DNS names and addresses that the certificate is valid for. */
    public List<String> names() {
        try {
            var all = certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .map(name -> name.get(1))
                            .filter(String.class::isInstance)
                            .map(name -> Shown.visible((String) name))
                            .toList();
        } catch (CertificateParsingException e) {
            throw ErrorCode.CERTIFICATE_PROBLEM.exception(host + ": the names in " + file + " cannot be read", e);
        }
    }

    /** The issuer, such as {@code CN=kubernetes}. */
    public String issuer() {
        return Shown.visible(certificate.getIssuerX500Principal().getName());
    }

    /** When the certificate expires. */
    public Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /** The certificate itself. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** Returns the end, the host and the file. */
    @Override
    public String toString() {
        return end() + " " + host + " " + file;
    }
}
