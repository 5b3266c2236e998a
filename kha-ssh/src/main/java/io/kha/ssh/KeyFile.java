package io.kha.ssh;

import com.hierynomus.sshj.userauth.keyprovider.OpenSSHKeyV1KeyFile;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import net.schmizz.sshj.userauth.keyprovider.BaseFileKeyProvider;
import net.schmizz.sshj.userauth.keyprovider.PuTTYKeyFile;
import net.schmizz.sshj.userauth.password.PasswordUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads a private key. The exceptions of sshj, of Bouncy Castle and of the JDK may quote the key or its passphrase: neither
 * their text nor they themselves leave this class.
 */
final class KeyFile {
    private static final Set<String> SPOKEN =
            Set.of("ssh-rsa", "ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521");

    /** Also in Base64 once more, as CI systems want it, and without its first line. */
    private static final Pattern KEY = Pattern.compile(
            "PRIVATE KEY|PuTTY-User-Key|LS0tLS1CRUdJTi|b3BlbnNzaC1rZXktdjE|^\\s*M[CFHI][A-Za-z0-9+/]{50}|\\S[\\r\\n]+\\S");

    private KeyFile() {}

    /** What no key can be had from. The message names the file and says what to do. */
    static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message);
        }
    }

    /** Whether a text is a private key, or the inside of one, where the path of its file is expected: messages show paths. */
    static boolean isKey(String path) {
        return KEY.matcher(path).find();
    }

    /** Reads a key as a whole, so that nothing is left to be read, and to fail, later. */
    static KeyPair read(LoginKey login, @Nullable Secret passphrase, Wording wording) throws UnusableException {
        KeyText key = text(login, passphrase, wording);
        for (String some : key.locked() && passphrase != null ? spellings(passphrase, key.form()) : Set.of("")) {
            KeyPair pair = pair(key, some.toCharArray());
            if (pair != null) {
                return pair;
            }
        }
        throw login.unreadable(
                key.locked()
                        ? "the key cannot be decrypted (check the passphrase)"
                        : "the key is damaged, or of a type other than Ed25519, ECDSA and RSA");
    }

    /** Reads a key without decrypting it. Fails if the key cannot be used, or has a passphrase and none is given. */
    static KeyText text(LoginKey login, @Nullable Secret passphrase, Wording wording) throws UnusableException {
        KeyText key = text(login, wording);
        if (key.locked() && passphrase == null) {
            throw login.unreadable("the key has a passphrase: give the passphrase " + Remedy.PASSPHRASE.in(wording)
                    + ", or let ssh ask for it with " + Remedy.SYSTEM_SSH.in(wording));
        }
        return key;
    }

    /** Reads a key without decrypting it, while the passphrase may still be given. */
    static KeyText text(LoginKey login, Wording wording) throws UnusableException {
        String saved = login.saved();
        KeyText key;
        try {
            key = KeyText.in(saved);
        } catch (IllegalArgumentException e) {
            throw login.unreadable(KeyText.isPublic(saved) ? publicHalf(login.file()) : String.valueOf(e.getMessage()));
        }
        String type = key.half() == null ? "" : key.half().type();
        if (type.startsWith("sk-")) {
            throw login.unreadable(
                    "the key is on a security key, which only an agent can use: add the file to an agent (ssh-add)"
                            + Remedy.AGENT.in(wording) + ", or use " + Remedy.SYSTEM_SSH.in(wording));
        }
        if (!type.isEmpty() && !SPOKEN.contains(type)) {
            throw login.unreadable("keys of type " + type + " are not supported: make one with ssh-keygen -t ed25519");
        }
        return key;
    }

    private static String publicHalf(@Nullable Path path) {
        if (path == null) {
            return "this is a public key: give the private key";
        }
        String name = path.toString();
        Path other = Path.of(name.endsWith(".pub") ? name.substring(0, name.length() - 4) : name);
        return "the file holds a public key: give the file of the private key"
                + (!other.equals(path) && Files.exists(other) ? ", " + other : "");
    }

    /** The key, or null when it is damaged or the passphrase another one. */
    private static @Nullable KeyPair pair(KeyText key, char[] passphrase) {
        try {
            if (key.form() == KeyText.Form.PEM) {
                return PemKey.read(key.text(), passphrase);
            }
            BaseFileKeyProvider file =
                    key.form() == KeyText.Form.PUTTY ? new PuTTYKeyFile() : new OpenSSHKeyV1KeyFile();
            file.init(key.text(), null, PasswordUtils.createOneOff(passphrase));
            return new KeyPair(file.getPublic(), file.getPrivate());
        } catch (Exception _) {
            return null;
        }
    }

    /**
     * The passphrase as it is and without the line end that a file or a program may have added. Of letters that are not ASCII the older
     * ciphers of PEM take a character for each byte.
     */
    private static Set<String> spellings(Secret passphrase, KeyText.Form form) {
        var all = new LinkedHashSet<String>();
        String text = passphrase.revealText();
        for (String some : List.of(text, text.replaceFirst("[\r\n]+$", ""))) {
            all.add(some);
            if (form == KeyText.Form.PEM) {
                all.add(new String(some.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
            }
        }
        return all;
    }
}
