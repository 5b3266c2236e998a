package io.kha.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.kha.internal.shell.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/**
 * A public key in SSH's own form. Immutable.
 *
 * @param type as it stands in files: {@code ssh-ed25519}
 * @param encoded its encoding as a string
 */
record HostKey(String type, String encoded) {

    static HostKey of(PublicKey key) {
        return of(
                new Buffer.PlainBuffer().putPublicKey(key).getCompactData(),
                KeyType.fromKey(key).toString());
    }

    /** The plain key that a certificate is about. */
    static HostKey inside(Certificate<?> certificate) {
        return of(certificate.getKey());
    }

    /** The key that signed a certificate. */
    static HostKey signer(Certificate<?> certificate) {
        return of(certificate.getSignatureKey());
    }

    /** The key that is encoded so. */
    static HostKey of(byte[] bytes) {
        return of(bytes, typeOf(bytes));
    }

    private static HostKey of(byte[] bytes, String type) {
        return new HostKey(type, Base64.getEncoder().encodeToString(bytes));
    }

    /** The type that an encoded key names itself, or empty text when it is none. */
    static String typeOf(byte[] bytes) {
        if (bytes.length < 4) {
            return "";
        }
        int length = ByteBuffer.wrap(bytes).getInt();
        if (length <= 0 || length > bytes.length - 4) {
            return "";
        }
        return new String(Arrays.copyOfRange(bytes, 4, 4 + length), StandardCharsets.US_ASCII);
    }

    byte[] bytes() {
        return Base64.getDecoder().decode(encoded);
    }

    /** Whether this is the key, or a certificate about it, in which the key's own fields follow a random number. */
    boolean isAbout(HostKey key) {
        if (equals(key)) {
            return true;
        }
        try {
            var mine = new Buffer.PlainBuffer(bytes());
            var other = new Buffer.PlainBuffer(key.bytes());
            if (!mine.readString().equals(other.readString() + "-cert-v01@openssh.com")) {
                return false;
            }
            mine.readBytes();
            byte[] fields = other.getCompactData();
            return fields.length <= mine.available()
                    && Arrays.equals(fields, Arrays.copyOf(mine.getCompactData(), fields.length));
        } catch (Buffer.BufferException _) {
            return false;
        }
    }

    /** The fingerprint as {@code ssh-keygen -l} prints it. */
    String fingerprint() {
        return "SHA256:"
                + Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(Sha256.start().digest(bytes()));
    }

    @Override
    public String toString() {
        return type + " " + fingerprint();
    }
}
