package io.kha;

import io.kha.internal.pki.DerText;
import io.kha.internal.pki.PemText;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A certificate authority (CA) that the caller provides. Immutable. {@link #toString()} does not show the key.
 *
 * @param certificate the certificate in PEM form
 * @param key the private key in PEM form
 * @param trouble why the files could not be read; empty if they could, and always empty in a {@link Cluster}
 */
public record Authority(String certificate, Secret key, String trouble) {
    public Authority {
        certificate = PemText.of(Objects.requireNonNull(certificate, "certificate"));
        key = PemText.of(Objects.requireNonNull(key, "key"));
        Objects.requireNonNull(trouble, "trouble");
    }

    static Authority of(Path certificate, Path key) {
        var crt = GivenFile.read(Objects.requireNonNull(certificate, "certificate"));
        var pem = GivenFile.read(Objects.requireNonNull(key, "key"));
        return new Authority(
                GivenText.verbatim(DerText.pem(crt.bytes())),
                Secret.of(DerText.pem(pem.bytes())),
                crt.trouble().isEmpty() ? pem.trouble() : crt.trouble());
    }
}
