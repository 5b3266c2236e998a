package io.kha.internal.definition;

import io.kha.Host;
import io.kha.SshLogin;
import java.util.Map;
import java.util.Optional;

/** Returns what to write into a document instead of a secret. */
@FunctionalInterface
public interface SecretReferences {
    /** No definition with this text can be read, so it never becomes a password. */
    String WITHHELD = "<not-recorded>";

    /** Returns the reference to the secret of a setting, such as {@code {file: ca.key}}. */
    Map<String, String> of(String where, Object secret);

    /** Returns what to write for a path of this machine. */
    default String path(String where, String absolute) {
        return absolute;
    }

    /** Returns what to write for the text of a configuration, a patch or a repository. */
    default Object document(String where, String text) {
        return text;
    }

    /** Returns the login to write at this mention of a host. */
    default SshLogin login(Host host) {
        return SshLogin.defaults();
    }

    /** Whether a text with secrets is written as {@link #WITHHELD}. Otherwise it is refused. */
    default boolean withholds() {
        return false;
    }

    /** Returns what stands for an inline manifest with a Secret's data. Without it, the manifest is refused. */
    default Optional<String> standIn(String where, String manifest) {
        return withholds() ? Optional.of(WITHHELD) : Optional.empty();
    }
}
