package io.kha;

import io.kha.internal.pki.DerText;
import io.kha.internal.pki.PemText;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.GivenText;
import java.nio.file.Path;
import java.util.Objects;

/** A certificate authority (CA) that the caller provides. Immutable. {@link #toString()} does not show the key. */
public final class Authority extends Setting {
    private String certificate = "";
    private Secret key = Secret.of("");
    private String readError = "";

    private Authority() {}

    /** Returns the CA with this certificate and private key, both in PEM form. */
    public static Authority of(String certificate, Secret key) {
        return with(new Authority(), v -> {
            v.certificate = PemText.of(Objects.requireNonNull(certificate, "certificate"));
            v.key = PemText.of(Objects.requireNonNull(key, "key"));
        });
    }

    static Authority of(Path certificate, Path key) {
        var crt = GivenFile.read(Objects.requireNonNull(certificate, "certificate"));
        var pem = GivenFile.read(Objects.requireNonNull(key, "key"));
        var read = of(GivenText.verbatim(DerText.pem(crt.bytes())), Secret.of(DerText.pem(pem.bytes())));
        return with(read, v -> v.readError = crt.trouble().isEmpty() ? pem.trouble() : crt.trouble());
    }

    /** The certificate in PEM form. */
    public String certificate() {
        return certificate;
    }

    /** The private key in PEM form. */
    public Secret key() {
        return key;
    }

    @Override
    String readError() {
        return readError;
    }

    @Override
    public String toString() {
        return "a CA's certificate and key";
    }
}
