package io.kha.ssh;

import com.hierynomus.sshj.key.KeyAlgorithms;
import java.security.PrivateKey;
import net.schmizz.sshj.common.Buffer;

/**
 * Signs with the key of a file, for its certificate. sshj would parse the certificate and encode it again, which does not always give
 * the bytes that the CA signed.
 */
final class FileSigner implements AuthAgent.Signer {
    private final PrivateKey own;

    FileSigner(PrivateKey own) {
        this.own = own;
    }

    @Override
    public byte[] sign(HostKey key, byte[] data, int flags) {
        String type = key.type().replace(AuthAgent.CERTIFICATE, "");
        var algorithm = switch (type) {
            case "ssh-rsa" -> flags == AuthAgent.SHA512 ? KeyAlgorithms.RSASHA512() : KeyAlgorithms.RSASHA256();
            case "ecdsa-sha2-nistp256" -> KeyAlgorithms.ECDSASHANistp256();
            case "ecdsa-sha2-nistp384" -> KeyAlgorithms.ECDSASHANistp384();
            case "ecdsa-sha2-nistp521" -> KeyAlgorithms.ECDSASHANistp521();
            default -> KeyAlgorithms.EdDSA25519();
        };
        var signature = algorithm.create().newSignature();
        signature.initSign(own);
        signature.update(data);
        return new Buffer.PlainBuffer()
                .putString(signature.getSignatureName())
                .putBytes(signature.encode(signature.sign()))
                .getCompactData();
    }
}
