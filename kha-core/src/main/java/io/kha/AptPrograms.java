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
public final class AptPrograms extends Setting implements Programs {

    private Optional<String> uri = Optional.empty();
    private Optional<String> key = Optional.empty();
    private String readError = "";
    private Optional<String> version = Optional.empty();
    private boolean unsigned;

    AptPrograms() {}

    /**
     * Sets a repository other than pkgs.k8s.io, of Debian packages or of RPMs as the hosts need. A Debian repository must be flat: without
     * distributions and components.
     */
    public AptPrograms uri(String uri) {
        return with(this, v -> v.uri = Optional.of(plain(Objects.requireNonNull(uri, "uri"))));
    }

    /**
     * Sets the repository's public key as ASCII-armoured text. Required for pkgs.k8s.io. Optional for a repository set with
     * {@link #uri(String)} if the hosts already know its key.
     */
    public AptPrograms key(String key) {
        return with(this, v -> {
            v.key = Optional.of(ArmouredKey.of(Objects.requireNonNull(key, "key")));
            v.readError = "";
        });
    }

    /**
     * Sets the repository's public key from a file, which is read now. The file is ASCII-armoured or binary ({@code .gpg}). If the file
     * cannot be read, building the cluster fails with the reason.
     */
    public AptPrograms key(Path key) {
        var file = GivenFile.read(Objects.requireNonNull(key, "key"));
        return with(this, v -> {
            v.key = Optional.of(ArmouredKey.of(file.bytes()));
            v.readError = file.trouble();
        });
    }

    /** Sets the version of the packages, such as {@code 1.37.4-1.1}. */
    public AptPrograms version(String version) {
        return with(this, v -> v.version = Optional.of(Given.word("version", version)));
    }

    /** Takes packages without verifying them, from a mirror that signs nothing. The definition then has a warning. */
    public AptPrograms unsigned() {
        return with(this, v -> v.unsigned = true);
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

    /** The repository's public key; empty if none was set. */
    public Optional<String> key() {
        return key;
    }

    /** Whether packages are taken without verifying them. */
    public boolean isUnsigned() {
        return unsigned;
    }

    /** The version of the packages; empty if none was set. */
    public Optional<String> version() {
        return version;
    }

    @Override
    String readError() {
        return readError;
    }

    @Override
    public String toString() {
        return "apt " + uri.orElse("pkgs.k8s.io");
    }
}
