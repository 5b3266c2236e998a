package io.kha;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kha.internal.util.Shown;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A certificate in a file on a host.
 *
 * @param host the host's name
 * @param file the path on the host: a certificate file, or a kubeconfig that contains a certificate
 * @param subject the subject, such as {@code CN=kube-apiserver}
 * @param issuer the issuer, such as {@code CN=kubernetes}
 * @param end when the certificate expires
 * @param names the DNS names and addresses that the certificate is valid for
 * @param pem the certificate in PEM. Empty if the status was {@linkplain ClusterStatus#read read} from JSON that lacks it
 */
public record CertificateStatus(
        String host,
        String file,
        String subject,
        String issuer,
        Instant end,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> names,
        @OptionalKey Optional<String> pem)
        implements JsonDocument {
    public CertificateStatus {
        host = Shown.visible(host);
        file = Shown.visible(file);
        subject = Shown.visible(subject);
        issuer = Shown.visible(issuer);
        names = Shown.allVisible(names);
    }

    /**
     * The certificate itself.
     *
     * @throws IllegalStateException if {@link #pem()} is empty or not a certificate
     */
    public X509Certificate certificate() {
        var text = pem.orElseThrow(() -> new IllegalStateException(
                "the status was stored without the certificate " + file + ": ask the cluster for a new status"));
        try {
            var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        } catch (CertificateException e) {
            throw new IllegalStateException("the status has no valid PEM for " + file, e);
        }
    }

    /** Returns the end, the host and the file. */
    @Override
    public String toString() {
        return end + " " + host + " " + file;
    }
}
