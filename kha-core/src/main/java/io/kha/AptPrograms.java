package io.kha;

import io.kha.internal.userfiles.ArmouredKey;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Binaries from a repository of packages, which the host's own apt, dnf or yum installs. Immutable: every setter returns a new value.
 */
@CheckReturnValue
public final class AptPrograms implements Programs {
    static final AptPrograms DEFAULT = new AptPrograms(Optional.empty(), Optional.empty(), "", Optional.empty(), false);

    private final Optional<String> uri;
    private final Optional<String> key;
    private final String trouble;
    private final Optional<String> version;
    private final boolean unsigned;

    private AptPrograms(
            Optional<String> uri, Optional<String> key, String trouble, Optional<String> version, boolean unsigned) {
        this.uri = uri;
        this.key = key;
        this.trouble = trouble;
        this.version = version;
        this.unsigned = unsigned;
    }

    /**
     * Sets a repository other than pkgs.k8s.io, of Debian packages or of RPMs as the hosts need. A Debian repository must be flat: without
     * distributions and components.
     */
    public AptPrograms uri(String uri) {
        return new AptPrograms(Optional.of(plain(Objects.requireNonNull(uri, "uri"))), key, trouble, version, unsigned);
    }

    /**
     * Sets the repository's public key as ASCII-armoured text. Required for pkgs.k8s.io. Optional for a repository set with
     * {@link #uri(String)} if the hosts already know its key.
     */
    public AptPrograms key(String key) {
        return new AptPrograms(
                uri, Optional.of(ArmouredKey.of(Objects.requireNonNull(key, "key"))), "", version, unsigned);
    }

    /**
     * Sets the repository's public key from a file, which is read now. The file is ASCII-armoured or binary ({@code .gpg}). If the file
     * cannot be read, building the cluster fails with the reason.
     */
    public AptPrograms key(Path key) {
        var file = GivenFile.read(Objects.requireNonNull(key, "key"));
        return new AptPrograms(uri, Optional.of(ArmouredKey.of(file.bytes())), file.trouble(), version, unsigned);
    }

    /** Sets the version of the packages, such as {@code 1.36.2-1.1}. */
    public AptPrograms version(String version) {
        return new AptPrograms(uri, key, trouble, Optional.of(Given.word("version", version)), unsigned);
    }

    /** Takes packages without verifying them, from a mirror that signs nothing. The definition then has a warning. */
    public AptPrograms unsigned() {
        return new AptPrograms(uri, key, trouble, version, true);
    }

    /** Removes surrounding blanks and puts the scheme in lower case, because apt requires both. */
    private static String plain(String uri) {
        var text = uri.strip();
        int end = text.indexOf(':');
        return end < 0 ? text : text.substring(0, end).toLowerCase(Locale.ROOT) + text.substring(end);
    }

    /** The repository; empty if none was set. */
    public Optional<String> uri() {
        return uri;
    }

    /**
     * The repository that hosts with apt use for a Kubernetes version: the one set, otherwise that of the minor version at pkgs.k8s.io.
     */
    public String uri(Version kubernetes) {
        return uri(kubernetes, "deb");
    }

    /** The repository that hosts with dnf or yum use for a Kubernetes version. */
    public String rpmUri(Version kubernetes) {
        return uri(kubernetes, "rpm");
    }

    private String uri(Version kubernetes, String kind) {
        return uri.orElse("https://pkgs.k8s.io/core:/stable:/v" + kubernetes.major() + "." + kubernetes.minor() + "/"
                + kind + "/");
    }

    /** The repository's public key; empty if none was set. */
    public Optional<String> key() {
        return key;
    }

    /** Why the key's file could not be read; empty if it could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return trouble;
    }

    /** Whether packages are taken without verifying them. */
    public boolean isUnsigned() {
        return unsigned;
    }

    /** The version of the packages; empty if none was set. */
    public Optional<String> version() {
        return version;
    }

    /**
     * The version of the packages that is installed for a Kubernetes version, as apt expects it. Without a revision, apt takes the newest
     * one ({@code 1.36.2-*}).
     */
    public String version(Version kubernetes) {
        return version.filter(v -> v.contains("-") || v.contains("*"))
                .orElse(version.orElse(kubernetes.toString()) + "-*");
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof AptPrograms a
                && uri.equals(a.uri)
                && key.equals(a.key)
                && trouble.equals(a.trouble)
                && version.equals(a.version)
                && unsigned == a.unsigned;
    }

    @Override
    public int hashCode() {
        return Objects.hash(uri, key, trouble, version, unsigned);
    }

    @Override
    public String toString() {
        return "apt " + uri.orElse("pkgs.k8s.io");
    }
}
