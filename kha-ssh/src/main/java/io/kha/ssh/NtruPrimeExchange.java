package io.kha.ssh;

import static org.bouncycastle.util.Arrays.concatenate;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.Supplier;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.SHA512;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.kex.KeyExchangeBase;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.X25519PublicKeyParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKEMExtractor;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyPairGenerator;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePrivateKeyParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePublicKeyParameters;

/**
 * Key exchange by Streamlined NTRU Prime and X25519 together (draft-ietf-sshm-ntruprime-ssh). sshj does not have it, and it is the only
 * post-quantum exchange of OpenSSH before 9.9.
 */
final class NtruPrimeExchange extends KeyExchangeBase {
    private static final int X25519 = 32;

    private final X25519PrivateKeyParameters mine;
    private final SNTRUPrimeKEMExtractor extractor;

    /** Both public keys. */
    private final byte[] offer;

    private byte[] secret = {};

    NtruPrimeExchange() {
        super(new SHA512());
        var random = new SecureRandom();
        var generator = new SNTRUPrimeKeyPairGenerator();
        generator.init(new SNTRUPrimeKeyGenerationParameters(random, SNTRUPrimeParameters.sntrup761));
        var pair = generator.generateKeyPair();
        mine = new X25519PrivateKeyParameters(random);
        extractor = new SNTRUPrimeKEMExtractor((SNTRUPrimePrivateKeyParameters) pair.getPrivate());
        offer = concatenate(
                ((SNTRUPrimePublicKeyParameters) pair.getPublic()).getEncoded(),
                mine.generatePublicKey().getEncoded());
    }

    /** A name under which it is offered. Bouncy Castle's classes are slow to load, so they are loaded only if the host chooses it. */
    record Named(String name, Supplier<KeyExchange> exchange) implements Factory.Named<KeyExchange> {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public KeyExchange create() {
            try {
                return exchange.get();
            } catch (LinkageError e) { // an Error would end sshj's reader, and tell nobody
                throw new IllegalStateException(
                        name + " needs a newer bcprov-jdk18on: import kha-bom in the program's build", e);
            }
        }
    }

    @Override
    public void init(Transport transport, String server, String client, byte[] serverInit, byte[] clientInit)
            throws GeneralSecurityException, TransportException {
        super.init(transport, server, client, serverInit, clientInit);
        digest.init();
        trans.write(new SSHPacket(Message.KEXDH_INIT).putBytes(offer));
    }

    @Override
    public boolean next(Message message, SSHPacket packet) throws GeneralSecurityException, TransportException {
        if (message != Message.KEXDH_31) {
            throw new TransportException(DisconnectReason.KEY_EXCHANGE_FAILED, "unexpected packet: " + message);
        }
        try {
            byte[] key = packet.readBytes();
            byte[] answer = packet.readBytes();
            byte[] signature = packet.readBytes();
            hostKey = new Buffer.PlainBuffer(key).readPublicKey();
            secret = secret(answer);
            byte[] all = initializedBuffer()
                    .putString(key)
                    .putBytes(offer)
                    .putBytes(answer)
                    .putBytes(secret)
                    .getCompactData();
            digest.update(all, 0, all.length);
            H = digest.digest();
            verify(key, signature);
            return true;
        } catch (Buffer.BufferException | RuntimeException e) {
            throw new TransportException(DisconnectReason.KEY_EXCHANGE_FAILED, "the key exchange is malformed", e);
        }
    }

    /** Both secrets in one. */
    private byte[] secret(byte[] answer) {
        int length = answer.length - X25519;
        if (length != extractor.getEncapsulationLength()) {
            throw new IllegalArgumentException("an answer of " + answer.length + " bytes");
        }
        byte[] theirs = new byte[X25519];
        mine.generateSecret(new X25519PublicKeyParameters(answer, length), theirs, 0);
        byte[] both = concatenate(extractor.extractSecret(Arrays.copyOf(answer, length)), theirs);
        digest.update(both, 0, both.length);
        return digest.digest();
    }

    /** Checks that the host has the key it shows, and that a certificate is signed by whom it names, as sshj does elsewhere. */
    private void verify(byte[] key, byte[] signature) throws TransportException, Buffer.BufferException {
        var check = trans.getHostKeyAlgorithm().newSignature();
        check.initVerify(hostKey instanceof Certificate<?> certificate ? certificate.getKey() : hostKey);
        check.update(H, 0, H.length);
        if (!check.verify(signature)) {
            throw new TransportException(
                    DisconnectReason.KEY_EXCHANGE_FAILED, "KeyExchange signature verification failed");
        }
        if (hostKey instanceof Certificate<?> certificate) {
            String flaw = KeyType.CertUtils.verifyHostCertificate(key, certificate, trans.getRemoteHost());
            if (flaw != null) {
                throw new TransportException(
                        DisconnectReason.KEY_EXCHANGE_FAILED, "KeyExchange certificate check failed: " + flaw);
            }
        }
    }

    /** Writes the secret as a string. As a number, it would have leading zeros cut or added. */
    @Override
    public void putSharedSecret(Buffer.PlainBuffer buffer) {
        buffer.putBytes(secret);
    }

    @Override
    public BigInteger getK() {
        throw new UnsupportedOperationException("the secret is a string: use putSharedSecret");
    }
}
