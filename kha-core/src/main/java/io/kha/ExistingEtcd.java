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
public final class ExistingEtcd extends Setting {
    private static final String FOLDER = "/etc/kubernetes/pki/existing-etcd/";

    private List<String> endpoints = List.of();
    private Optional<Credentials> credentials = Optional.empty();
    private String caFile = FOLDER + "ca.crt";
    private String certFile = FOLDER + "client.crt";
    private String keyFile = FOLDER + "client.key";
    private String readError = "";

    ExistingEtcd() {}

    /**
     * What the API servers need to connect, in PEM form.
     *
     * @param authority the certificates of the CAs that have signed the members' certificates
     * @param certificate the client's certificate
     * @param key the client's private key
     */
    public record Credentials(String authority, String certificate, Secret key) {
        public Credentials {
            authority = PemText.of(Objects.requireNonNull(authority, "authority"));
            certificate = PemText.of(Objects.requireNonNull(certificate, "certificate"));
            key = PemText.of(Objects.requireNonNull(key, "key"));
        }

        @Override
        public String toString() {
            return "a client's certificate and key";
        }
    }

    /** Sets the members' URLs for clients, such as {@code https://10.0.0.21:2379}. */
    public ExistingEtcd endpoints(String... urls) {
        var given = Given.list("endpoints", urls);
        return with(this, v -> v.endpoints = given.stream().map(String::strip).toList());
    }

    /**
     * Sets etcd's CA, and the client's certificate and key, which kha sends to every master. Reads the files at once. Without them, a
     * master must have the files already, and kha copies them to masters that lack them.
     */
    public ExistingEtcd credentials(Path authority, Path certificate, Path key) {
        var ca = GivenFile.read(Objects.requireNonNull(authority, "authority"));
        var client = Authority.of(certificate, key);
        var given = credentials(GivenText.of(DerText.pem(ca.bytes())), client.certificate(), client.key());
        return with(given, v -> v.readError = ca.trouble().isEmpty() ? client.readError() : ca.trouble());
    }

    /** Sets the same as texts in PEM form. */
    public ExistingEtcd credentials(String authority, String certificate, Secret key) {
        return with(this, v -> {
            v.credentials = Optional.of(new Credentials(authority, certificate, key));
            v.readError = "";
        });
    }

    /** Sets where the masters have etcd's CA. The default is {@code /etc/kubernetes/pki/existing-etcd/ca.crt}. */
    public ExistingEtcd caFile(String path) {
        return with(this, v -> v.caFile = Given.path("caFile", path));
    }

    /** Sets where the masters have the client's certificate. The default is {@code client.crt} in the same directory. */
    public ExistingEtcd certFile(String path) {
        return with(this, v -> v.certFile = Given.path("certFile", path));
    }

    /** Sets where the masters have the client's key. The default is {@code client.key} in the same directory. */
    public ExistingEtcd keyFile(String path) {
        return with(this, v -> v.keyFile = Given.path("keyFile", path));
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
    String readError() {
        return readError;
    }

    @Override
    public String toString() {
        return "existing " + endpoints;
    }
}
