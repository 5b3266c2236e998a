package io.kha;

import io.kha.internal.pki.DerText;
import io.kha.internal.pki.PemText;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * An etcd that kha does not run, and the masters' way to it; see {@link Etcd#existing(java.util.function.UnaryOperator)}. Immutable: every
 * setter returns a new value. {@link #toString()} does not show the key.
 */
@CheckReturnValue
public final class ExistingEtcd {
    private static final String FOLDER = "/etc/kubernetes/pki/existing-etcd/";

    static final ExistingEtcd DEFAULTS = new ExistingEtcd(
            List.of(), Optional.empty(), FOLDER + "ca.crt", FOLDER + "client.crt", FOLDER + "client.key");

    private final List<String> endpoints;
    private final Optional<Credentials> credentials;
    private final String caFile;
    private final String certFile;
    private final String keyFile;

    /** What the apiservers need to connect, in PEM form. Immutable. */
    public static final class Credentials {
        private final String authority;
        private final String certificate;
        private final Secret key;
        private final String trouble;

        /** Takes the values that the methods of the same names return. */
        public Credentials(String authority, String certificate, Secret key, String trouble) {
            this.authority = PemText.of(Objects.requireNonNull(authority, "authority"));
            this.certificate = PemText.of(Objects.requireNonNull(certificate, "certificate"));
            this.key = PemText.of(Objects.requireNonNull(key, "key"));
            this.trouble = Objects.requireNonNull(trouble, "trouble");
        }

        /** The certificates of the CAs that have signed the members' certificates. */
        public String authority() {
            return authority;
        }

        /** The client's certificate. */
        public String certificate() {
            return certificate;
        }

        /** The client's private key. */
        public Secret key() {
            return key;
        }

        /** Why the files could not be read; empty if they could, and always empty in a {@link Cluster}. */
        public String trouble() {
            return trouble;
        }

        @Override
        public boolean equals(Object o) {
            return o instanceof Credentials c
                    && authority.equals(c.authority)
                    && certificate.equals(c.certificate)
                    && key.equals(c.key)
                    && trouble.equals(c.trouble);
        }

        @Override
        public int hashCode() {
            return Objects.hash(authority, certificate, key, trouble);
        }

        @Override
        public String toString() {
            return "a client's certificate and key";
        }
    }

    private ExistingEtcd(
            List<String> endpoints, Optional<Credentials> credentials, String caFile, String certFile, String keyFile) {
        this.endpoints = endpoints;
        this.credentials = credentials;
        this.caFile = caFile;
        this.certFile = certFile;
        this.keyFile = keyFile;
    }

    /** Sets the members' URLs for clients, such as {@code https://10.0.0.21:2379}. */
    public ExistingEtcd endpoints(String... urls) {
        var given = Given.list("endpoints", urls);
        return new ExistingEtcd(given.stream().map(String::strip).toList(), credentials, caFile, certFile, keyFile);
    }

    /**
     * Sets etcd's CA, and the client's certificate and key, which kha sends to every master. Reads the files at once. Without them, a
     * master must have the files already, and kha copies them to masters that lack them.
     */
    public ExistingEtcd credentials(Path authority, Path certificate, Path key) {
        var ca = GivenFile.read(Objects.requireNonNull(authority, "authority"));
        var client = Authority.of(certificate, key);
        return with(new Credentials(
                GivenText.of(DerText.pem(ca.bytes())),
                client.certificate(),
                client.key(),
                ca.trouble().isEmpty() ? client.trouble() : ca.trouble()));
    }

    /** Sets the same as texts in PEM form. */
    public ExistingEtcd credentials(String authority, String certificate, Secret key) {
        return with(new Credentials(authority, certificate, key, ""));
    }

    private ExistingEtcd with(Credentials given) {
        return new ExistingEtcd(endpoints, Optional.of(given), caFile, certFile, keyFile);
    }

    /** Sets where the masters have etcd's CA. The default is {@code /etc/kubernetes/pki/existing-etcd/ca.crt}. */
    public ExistingEtcd caFile(String path) {
        return new ExistingEtcd(endpoints, credentials, Given.path("caFile", path), certFile, keyFile);
    }

    /** Sets where the masters have the client's certificate. The default is {@code client.crt} in the same directory. */
    public ExistingEtcd certFile(String path) {
        return new ExistingEtcd(endpoints, credentials, caFile, Given.path("certFile", path), keyFile);
    }

    /** Sets where the masters have the client's key. The default is {@code client.key} in the same directory. */
    public ExistingEtcd keyFile(String path) {
        return new ExistingEtcd(endpoints, credentials, caFile, certFile, Given.path("keyFile", path));
    }

    /** The members' URLs for clients. */
    public List<String> endpoints() {
        return endpoints;
    }

    /** What kha sends to the masters; empty if they have the files already. */
    public Optional<Credentials> credentials() {
        return credentials;
    }

    /** Where the masters have etcd's CA. */
    public String caFile() {
        return caFile;
    }

    /** Where the masters have the client's certificate. */
    public String certFile() {
        return certFile;
    }

    /** Where the masters have the client's key. */
    public String keyFile() {
        return keyFile;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof ExistingEtcd e
                && endpoints.equals(e.endpoints)
                && credentials.equals(e.credentials)
                && caFile.equals(e.caFile)
                && certFile.equals(e.certFile)
                && keyFile.equals(e.keyFile);
    }

    @Override
    public int hashCode() {
        return Objects.hash(endpoints, credentials, caFile, certFile, keyFile);
    }

    @Override
    public String toString() {
        return "existing " + endpoints;
    }
}
