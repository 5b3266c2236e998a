package io.kha.ssh;

import com.hierynomus.sshj.key.KeyAlgorithms;
import com.hierynomus.sshj.transport.cipher.BlockCiphers;
import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import com.hierynomus.sshj.transport.kex.ExtInfoClientFactory;
import com.hierynomus.sshj.transport.mac.Macs;
import java.util.List;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.SecurityUtils;
import net.schmizz.sshj.transport.compression.NoneCompression;
import net.schmizz.sshj.transport.kex.Curve25519SHA256;
import net.schmizz.sshj.transport.kex.ECDHNistP;
import net.schmizz.sshj.transport.kex.MLKEM768X25519SHA256;
import net.schmizz.sshj.transport.random.JCERandom;
import net.schmizz.sshj.transport.random.SingletonRandomFactory;

/**
 * The SSH algorithms that kha supports. Left out: SHA-1, DSA, CBC, ChaCha20 (CVE-2023-48795), and Diffie-Hellman over finite fields.
 * Types of host keys are asked for in this order, but those that {@link HostKeyCheck} names before all others.
 *
 * <p>The JDK's providers do the arithmetic. sshj would put Bouncy Castle into the JVM's list of providers, where everything in the JVM
 * sees it, and ask only it: its AES is plain Java, a tenth as fast as SunJCE's, and its signed classes take a third of a second to load.
 */
final class Algorithms extends ConfigImpl {
    static final int BUFFER = 512 << 10;

    static {
        SecurityUtils.setRegisterBouncyCastle(false);
    }

    Algorithms() {
        setLoggerFactory(new DebugLog.Factory());
        setVersion("kha");
        setKeyExchangeFactories(List.of(
                new Curve25519SHA256.Factory(),
                new Curve25519SHA256.FactoryLibSsh(),
                new ECDHNistP.Factory256(),
                new ECDHNistP.Factory384(),
                new ECDHNistP.Factory521(),
                new MLKEM768X25519SHA256.Factory(),
                new NtruPrimeExchange.Named("sntrup761x25519-sha512", () -> new NtruPrimeExchange()),
                new NtruPrimeExchange.Named("sntrup761x25519-sha512@openssh.com", () -> new NtruPrimeExchange()),
                new ExtInfoClientFactory()));
        setKeyAlgorithms(List.of(
                KeyAlgorithms.EdDSA25519CertV01(),
                KeyAlgorithms.ECDSASHANistp256CertV01(),
                KeyAlgorithms.ECDSASHANistp384CertV01(),
                KeyAlgorithms.ECDSASHANistp521CertV01(),
                KeyAlgorithms.RSASHA512CertV01(),
                KeyAlgorithms.RSASHA256CertV01(),
                KeyAlgorithms.EdDSA25519(),
                KeyAlgorithms.ECDSASHANistp256(),
                KeyAlgorithms.ECDSASHANistp384(),
                KeyAlgorithms.ECDSASHANistp521(),
                KeyAlgorithms.RSASHA512(),
                KeyAlgorithms.RSASHA256()));
        setCipherFactories(List.of(
                GcmCiphers.AES256GCM(),
                GcmCiphers.AES128GCM(),
                BlockCiphers.AES256CTR(),
                BlockCiphers.AES192CTR(),
                BlockCiphers.AES128CTR()));
        setMACFactories(List.of(Macs.HMACSHA2256Etm(), Macs.HMACSHA2512Etm(), Macs.HMACSHA2256(), Macs.HMACSHA2512()));
        setCompressionFactories(List.of(new NoneCompression.Factory()));
        setRandomFactory(new SingletonRandomFactory(new JCERandom.Factory()));
        setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        setMaxCircularBufferSize(BUFFER);
    }
}
