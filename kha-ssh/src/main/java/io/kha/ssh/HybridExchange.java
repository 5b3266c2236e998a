package io.kha.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.io.Serial;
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
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.kex.KeyExchangeBase;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.X25519PublicKeyParameters;

/**
 * Key exchange by X25519 and a {@link Kem} together (draft-ietf-sshm-mlkem-hybrid-kex, draft-ietf-sshm-ntruprime-ssh), which sshj 0.40
 * does not have and some hardened hosts alone offer.
 */
final class HybridExchange extends KeyExchangeBase {
    private static final int X25519 = 32;

    private final Kem kem;
    private final SecureRandom random = new SecureRandom();
    private final X25519PrivateKeyParameters mine = new X25519PrivateKeyParameters(random);
    private final Kem.Pair pair;
    private BigInteger secret = BigInteger.ZERO;

    HybridExchange(Kem kem) {
        super(kem.digest());
        this.kem = kem;
        this.pair = kem.pair(random);
    }

    /** A name under which one is offered. Bouncy Castle's classes, which take their time to load, are not touched before it is taken. */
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

    /** The secret as it is: sshj writes it as a number, which would have leading zeros cut or added. */
    private static final class Exact extends BigInteger {
        @Serial
        private static final long serialVersionUID = 1;

        private final byte[] bytes;

        Exact(byte[] bytes) {
            super(1, bytes);
            this.bytes = bytes;
        }

        @Override
        public byte[] toByteArray() {
            return bytes.clone();
        }
    }

    @Override
    public void init(Transport transport, String server, String client, byte[] serverInit, byte[] clientInit)
            throws GeneralSecurityException, TransportException {
        super.init(transport, server, client, serverInit, clientInit);
        digest.init();
        trans.write(new SSHPacket(Message.KEXDH_INIT).putBytes(offer()));
    }

    private byte[] offer() {
        return joined(pair.publicKey(), mine.generatePublicKey().getEncoded());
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
            secret = new Exact(secret(answer));
            byte[] all = initializedBuffer()
                    .putString(key)
                    .putBytes(offer())
                    .putBytes(answer)
                    .putMPInt(secret)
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
        if (length != pair.secret().getEncapsulationLength()) {
            throw new IllegalArgumentException("an answer of " + answer.length + " bytes");
        }
        byte[] theirs = new byte[X25519];
        mine.generateSecret(new X25519PublicKeyParameters(answer, length), theirs, 0);
        byte[] both = joined(pair.secret().extractSecret(Arrays.copyOf(answer, length)), theirs);
        var one = kem.digest();
        one.init();
        one.update(both, 0, both.length);
        return one.digest();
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

    private static byte[] joined(byte[] one, byte[] other) {
        byte[] both = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }

    @Override
    public BigInteger getK() {
        return secret;
    }
}
