package io.kha;

import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.transport.Content;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * The content and mode of a file that a definition gives to {@linkplain Kubeadm#file the control plane} or to {@linkplain
 * OperatingSystem#file hosts}. The file belongs to root. Immutable. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class ConfigFile extends Setting {
    private Content content = Content.of("");
    private Optional<String> mode = Optional.empty();
    private transient Optional<Path> source = Optional.empty();
    private String readError = "";
    private boolean privateCopy;
    private boolean mastersOnly;

    private ConfigFile() {}

    private static ConfigFile of(Content content) {
        return with(new ConfigFile(), v -> v.content = content);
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
        var error =
                given.trouble().isEmpty() && given.bytes().length == 0 ? "the file is empty: " + file : given.trouble();
        return with(copy(Secret.of(GivenText.of(given.bytes()))), v -> {
            v.source = Optional.of(file.toAbsolutePath());
            v.readError = error;
        });
    }

    /**
     * Returns a private copy of a text file: no output shows the text, and the mode is 0600. Unless you set a {@link #mode(String)}, hosts
     * give 0644 to certificates, public keys and system files that all users must read, and a file that a host already has stays readable.
     */
    public static ConfigFile copy(Secret text) {
        return with(of(Content.of(text)), v -> v.privateCopy = true);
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
        return with(this, v -> {
            v.content = Content.of(text.revealText());
            v.privateCopy = false;
        });
    }

    /** Sets the permissions, in octal: {@code 0755} or {@code 755}. */
    public ConfigFile mode(String mode) {
        var given = Given.word("mode", mode);
        return with(this, v -> v.mode = Optional.of(given.matches("[0-7]{3}") ? "0" + given : given));
    }

    /**
     * Sets whether a {@linkplain OperatingSystem#file file for hosts} goes only to the masters. Such a file may also lie in {@code
     * /etc/kubernetes/pki}. The default is false.
     */
    public ConfigFile mastersOnly(boolean only) {
        return with(this, v -> v.mastersOnly = only);
    }

    /** Whether only the masters get the file. */
    public boolean isMastersOnly() {
        return mastersOnly;
    }

    /** Whether this is a {@link #file} or a {@link #copy} that was not declared public. */
    public boolean isPrivateCopy() {
        return privateCopy;
    }

    /** The absolute path that {@link #file} has read. It does not count for {@link #equals}. */
    public Optional<Path> source() {
        return source;
    }

    /** The content: {@link Content.Hidden} for a secret or a private copy, otherwise {@link Content.Text}. */
    public Content content() {
        return content;
    }

    /** The permissions, such as {@code 0644}. */
    public String mode() {
        return mode.orElse(content() instanceof Content.Hidden ? "0600" : "0644");
    }

    /** Whether this is a private copy without a {@link #mode(String)}, which some hosts may keep readable, as {@link #copy} describes. */
    public boolean hasAutomaticMode() {
        return privateCopy && mode.isEmpty();
    }

    private boolean isSecret() {
        return content() instanceof Content.Hidden && !isPrivateCopy();
    }

    @Override
    void normalize() {
        mode = privateCopy ? mode : Optional.of(mode()); // a copy without a mode has an automatic one
    }

    @Override
    String readError() {
        return readError;
    }

    @Override
    public String toString() {
        return (isSecret() ? "secret" : isPrivateCopy() ? "private copy" : "text") + " with mode " + mode();
    }
}
