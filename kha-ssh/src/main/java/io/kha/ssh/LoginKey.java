package io.kha.ssh;

import io.kha.Secret;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A private key to log in with: a file, which is read at every connection, or the key itself.
 *
 * @param file null if the key itself is given
 * @param itself empty if a file is given
 * @param required whether a login fails if this key cannot be used
 */
record LoginKey(@Nullable Path file, Secret itself, boolean required) {
    private static final Secret NONE = Secret.of("");

    static LoginKey in(Path file) {
        return new LoginKey(file, NONE, true);
    }

    /** A key that is passed over if it cannot be used, as ssh does with those of its configuration. */
    static LoginKey ifUsable(Path file) {
        return new LoginKey(file, NONE, false);
    }

    static LoginKey of(Secret itself) {
        return new LoginKey(null, itself, true);
    }

    /** The text of the key, as it was saved. */
    String saved() throws KeyFile.UnusableException {
        if (file == null) {
            return SavedText.of(itself.reveal());
        }
        try {
            return SavedText.read(file, 1);
        } catch (NoSuchFileException _) {
            throw new KeyFile.UnusableException("the key file " + file + " does not exist");
        } catch (AccessDeniedException _) {
            throw unreadable("the user who runs kha may not read the file");
        } catch (IOException e) {
            throw unreadable(
                    Files.isDirectory(file)
                            ? "the path is a directory, not a key file"
                            : String.valueOf(e.getMessage()));
        }
    }

    /** The name in messages about refused logins. A key without a file is named by its fingerprint. */
    String name() {
        HostKey half = file == null ? half() : null;
        return file != null ? "key " + file : "the given key" + (half == null ? "" : " " + half.fingerprint());
    }

    KeyFile.UnusableException unreadable(String why) {
        return new KeyFile.UnusableException("the " + this + " could not be read: " + why);
    }

    /** The public half, to find the key in an agent. Null if it cannot be read without a passphrase. */
    @Nullable
    HostKey half() {
        return file == null ? PublicHalf.in(SavedText.of(itself.reveal())) : PublicHalf.of(file);
    }

    /** The certificate beside the key file, if there is one. */
    @Nullable
    HostKey certificate() {
        return file == null ? null : PublicHalf.certificate(file);
    }

    /** Shows nothing of the key. */
    @Override
    public String toString() {
        return file == null ? "given private key" : "key file " + file;
    }
}
