package io.kha;

import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Copyable;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.transport.Content;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The content and mode of a file that a definition gives to {@linkplain Kubeadm#file the control plane} or to {@linkplain
 * OperatingSystem#file hosts}. The file belongs to root. Immutable. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class ConfigFile {
    private final Values values;

    private static final class Values extends Copyable<Values> {
        Content content = Content.of("");
        Optional<String> mode = Optional.empty();
        Optional<Path> source = Optional.empty();
        String trouble = "";
        boolean privateCopy;
        boolean mastersOnly;
    }

    private ConfigFile(Values values) {
        this.values = values;
    }

    private static ConfigFile of(Content content) {
        return new ConfigFile(new Values().with(v -> v.content = content));
    }

    private ConfigFile with(Consumer<Values> change) {
        return new ConfigFile(values.with(change));
    }

    /** Returns a file with a text that plans may show, and the mode 0644. CRLF becomes LF only if it ends a leading {@code #!} line. */
    public static ConfigFile text(String text) {
        return of(Content.of(LineEndings.scriptToLf(Objects.requireNonNull(text, "text"))));
    }

    /**
     * Returns a {@linkplain #copy private copy} of a text file on this machine. The file is read now. If it cannot be read or is empty,
     * building the cluster fails with the reason. CRLF line endings become LF.
     */
    public static ConfigFile file(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "file")).asText(file);
        // A checkout that has failed leaves empty files, and all hosts would get one at once.
        var trouble =
                given.trouble().isEmpty() && given.bytes().length == 0 ? "the file is empty: " + file : given.trouble();
        return copy(Secret.of(GivenText.of(given.bytes()))).with(v -> {
            v.source = Optional.of(file.toAbsolutePath());
            v.trouble = trouble;
        });
    }

    /**
     * Returns a private copy of a text file: no output shows the text, and the mode is 0600. Unless you set a {@link #mode(String)}, hosts
     * give 0644 to certificates, public keys and system files that all users must read, and a file that a host already has stays readable.
     */
    public static ConfigFile copy(Secret text) {
        return of(Content.of(text)).with(v -> v.privateCopy = true);
    }

    /** Returns a file with bytes that no output shows, and the mode 0600. Only a script is converted, as by {@link #text}. */
    public static ConfigFile secret(Secret secret) {
        var bytes = Objects.requireNonNull(secret, "secret").reveal();
        return of(Content.of(LineEndings.isCrlfScript(bytes) ? Secret.of(LineEndings.toLf(bytes)) : secret));
    }

    /**
     * Declares the text of a copy public: plans show it, and the default mode is 0644.
     *
     * @throws IllegalStateException for a {@link #secret}
     */
    public ConfigFile asPublic() {
        if (!(content() instanceof Content.Hidden(var text))) {
            return this;
        }
        if (!isPrivateCopy()) {
            throw new IllegalStateException("a secret cannot be public: use ConfigFile.file or ConfigFile.text");
        }
        return with(v -> {
            v.content = Content.of(text.revealText());
            v.privateCopy = false;
        });
    }

    /** Sets the permissions, in octal: {@code 0755} or {@code 755}. */
    public ConfigFile mode(String mode) {
        var given = Given.word("mode", mode);
        return with(v -> v.mode = Optional.of(given.matches("[0-7]{3}") ? "0" + given : given));
    }

    /**
     * Sets whether a {@linkplain OperatingSystem#file file for hosts} goes only to the masters. Such a file may also lie in {@code
     * /etc/kubernetes/pki}. The default is false.
     */
    public ConfigFile mastersOnly(boolean only) {
        return with(v -> v.mastersOnly = only);
    }

    /** Whether only the masters get the file. */
    public boolean isMastersOnly() {
        return values.mastersOnly;
    }

    /** Whether this is a {@link #file} or a {@link #copy} that was not declared public. */
    public boolean isPrivateCopy() {
        return values.privateCopy;
    }

    /** The absolute path that {@link #file} has read. It does not count for {@link #equals}. */
    public Optional<Path> source() {
        return values.source;
    }

    /** The content: {@link Content.Hidden} for a secret or a private copy, otherwise {@link Content.Text}. */
    public Content content() {
        return values.content;
    }

    /** The permissions, such as {@code 0644}. */
    public String mode() {
        return values.mode.orElse(content() instanceof Content.Hidden ? "0600" : "0644");
    }

    /** Whether this is a private copy without a {@link #mode(String)}, which some hosts may keep readable, as {@link #copy} describes. */
    public boolean hasAutomaticMode() {
        return values.privateCopy && values.mode.isEmpty();
    }

    /** Why the file could not be read; empty if it could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return values.trouble;
    }

    /**
     * Returns a digest of the content for names that others see. That of a public text is its SHA-256. That of a secret or a private copy
     * comes from PBKDF2 with the salt, so that each guess of the content takes as long as the first call, some tenths of a second.
     */
    public String fingerprint(String salt) {
        return content() instanceof Content.Hidden
                ? Fingerprints.of(content().sha256(), salt)
                : content().sha256();
    }

    private boolean isSecret() {
        return content() instanceof Content.Hidden && !isPrivateCopy();
    }

    private List<Object> all() {
        return List.of(content(), mode(), trouble(), isMastersOnly(), isPrivateCopy(), hasAutomaticMode());
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof ConfigFile f && all().equals(f.all());
    }

    @Override
    public int hashCode() {
        return all().hashCode();
    }

    @Override
    public String toString() {
        return (isSecret() ? "secret" : isPrivateCopy() ? "private copy" : "text") + " with mode " + mode();
    }
}
