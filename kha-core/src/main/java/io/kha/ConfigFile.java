package io.kha;

import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.transport.Content;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The content and mode of a file that a definition gives to {@linkplain Kubeadm#file the control plane} or to {@linkplain
 * OperatingSystem#file hosts}. The file belongs to root. Immutable. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class ConfigFile {
    /** Part of the names of directories on masters, so another number would restart their components. */
    private static final int ROUNDS = 600_000;

    private final Content content;
    private final String mode;
    private final String trouble;
    private final boolean mastersOnly;
    private final Map<String, String> fingerprints = new ConcurrentHashMap<>();

    private ConfigFile(Content content, String mode, String trouble) {
        this(content, mode, trouble, false);
    }

    private ConfigFile(Content content, String mode, String trouble, boolean mastersOnly) {
        this.mastersOnly = mastersOnly;
        this.content = content;
        this.mode = mode;
        this.trouble = trouble;
    }

    /** Returns a file with a text that plans may show, and the mode 0644. CRLF becomes LF only if it ends a leading {@code #!} line. */
    public static ConfigFile text(String text) {
        return new ConfigFile(Content.of(LineEndings.scriptToLf(Objects.requireNonNull(text, "text"))), "0644", "");
    }

    /**
     * Returns a file with the text of a file on this machine, which plans may show, and the mode 0644. The file is read now. If it cannot
     * be read or is empty, building the cluster fails with the reason. CRLF line endings become LF.
     */
    public static ConfigFile file(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "file")).asText(file);
        // A checkout that has failed leaves empty files, and all hosts would get one at once.
        var trouble =
                given.trouble().isEmpty() && given.bytes().length == 0 ? "the file is empty: " + file : given.trouble();
        return new ConfigFile(Content.of(GivenText.of(given.bytes())), "0644", trouble);
    }

    /** Returns a file with bytes that no output shows, and the mode 0600. Only a script is converted, as by {@link #text}. */
    public static ConfigFile secret(Secret secret) {
        var bytes = Objects.requireNonNull(secret, "secret").reveal();
        var usable = LineEndings.isCrlfScript(bytes) ? Secret.of(LineEndings.toLf(bytes)) : secret;
        return new ConfigFile(Content.of(usable), "0600", "");
    }

    /** Sets the permissions, in octal: {@code 0755} or {@code 755}. */
    public ConfigFile mode(String mode) {
        var given = Given.word("mode", mode);
        return new ConfigFile(content, given.matches("[0-7]{3}") ? "0" + given : given, trouble, mastersOnly);
    }

    /**
     * Sets whether a {@linkplain OperatingSystem#file file for hosts} goes only to the masters. Such a file may also lie in {@code
     * /etc/kubernetes/pki}. The default is false.
     */
    public ConfigFile mastersOnly(boolean only) {
        return new ConfigFile(content, mode, trouble, only);
    }

    /** Whether only the masters get the file. */
    public boolean isMastersOnly() {
        return mastersOnly;
    }

    /** The content: {@link Content.Hidden} for a secret, otherwise {@link Content.Text}. */
    public Content content() {
        return content;
    }

    /** The permissions, such as {@code 0644}. */
    public String mode() {
        return mode;
    }

    /** Why the file could not be read; empty if it could, and always empty in a {@link Cluster}. */
    public String trouble() {
        return trouble;
    }

    /**
     * Returns a digest of the content for names that others see. That of a text is its SHA-256. That of a secret comes from PBKDF2 with the
     * salt, so that each guess of the secret takes as long as the first call, some tenths of a second.
     */
    public String fingerprint(String salt) {
        return content instanceof Content.Hidden ? fingerprints.computeIfAbsent(salt, this::derived) : content.sha256();
    }

    private String derived(String salt) {
        var input = new PBEKeySpec(
                content.sha256().toCharArray(), ("kha " + salt).getBytes(StandardCharsets.UTF_8), ROUNDS, 256);
        try {
            return HexFormat.of()
                    .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(input)
                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no PBKDF2", e);
        }
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof ConfigFile f
                && content.equals(f.content)
                && mode.equals(f.mode)
                && mastersOnly == f.mastersOnly
                && trouble.equals(f.trouble);
    }

    @Override
    public int hashCode() {
        return Objects.hash(content, mode, trouble, mastersOnly);
    }

    @Override
    public String toString() {
        return (content instanceof Content.Hidden ? "secret" : "text") + " with mode " + mode;
    }
}
