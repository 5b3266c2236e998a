package io.kha;

import io.kha.internal.document.Stored;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.util.Shown;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A certificate in a file on a host. Immutable. */
public final class CertificateStatus implements JsonDocument {
    private final String host;
    private final String file;
    private final String subject;
    private final String issuer;
    private final Instant end;
    private final List<String> storedNames;

    /** Null if this was read from JSON without {@code pem}. */
    @Nullable
    private final X509Certificate certificate;

    CertificateStatus(String host, String file, X509Certificate certificate) {
        this.host = Shown.visible(host);
        this.file = Shown.visible(file);
        this.certificate = Objects.requireNonNull(certificate, "certificate");
        this.subject = Shown.visible(certificate.getSubjectX500Principal().getName());
        this.issuer = Shown.visible(certificate.getIssuerX500Principal().getName());
        this.end = certificate.getNotAfter().toInstant();
        this.storedNames = List.of();
    }

    CertificateStatus(Stored json) {
        this.host = json.at("host").shown();
        this.file = json.at("file").shown();
        this.certificate = json.optional("pem", CertificateStatus::parsed).orElse(null);
        this.subject = json.at("subject").shown();
        this.issuer = json.at("issuer").shown();
        this.end = json.at("end").time();
        this.storedNames = json.at("names").listOrEmpty(Stored::shown);
    }

    private static X509Certificate parsed(Stored pem) {
        var refusal = "is not a certificate in PEM";
        try {
            return CertificateText.read(pem.text()).stream().findFirst().orElseThrow(() -> pem.wrong(refusal));
        } catch (BadPemException _) { // its message may quote the text
            throw pem.wrong(refusal);
        }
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
        return subject;
    }

    /** The DNS names and addresses that the certificate is valid for. */
    public List<String> names() {
        if (certificate == null) {
            return storedNames;
        }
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
        return issuer;
    }

    /** When the certificate expires. */
    public Instant end() {
        return end;
    }

    /** The certificate in PEM. Empty if the status was {@linkplain ClusterStatus#read read} from JSON that lacks it, as that of earlier versions does. */
    public Optional<String> pem() {
        return Optional.ofNullable(certificate).map(CertificateText::of);
    }

    /**
     * The certificate itself.
     *
     * @throws IllegalStateException if {@link #pem()} is empty
     */
    public X509Certificate certificate() {
        if (certificate == null) {
            throw new IllegalStateException(
                    "the status was stored without the certificate " + file + ": ask the cluster for a new status");
        }
        return certificate;
    }

    /** Returns the end, the host and the file. */
    @Override
    public String toString() {
        return end() + " " + host + " " + file;
    }
}
