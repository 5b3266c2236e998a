package io.kha.ssh;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;

/**
 * Reads private keys of OpenSSL: PKCS#1, SEC 1 and PKCS#8. The public half is computed, for not every such key carries one. sshj 0.50
 * reads neither Ed25519 nor keys without their public half.
 */
final class PemKey {
    private PemKey() {}

    static KeyPair read(String text, char[] passphrase)
            throws IOException, GeneralSecurityException, OperatorCreationException, PKCSException {
        try (var parser = new PEMParser(new StringReader(text))) {
            return pair(
                    switch (parser.readObject()) {
                        case PrivateKeyInfo key -> key;
                        case PEMKeyPair pair -> pair.getPrivateKeyInfo();
                        case PEMEncryptedKeyPair locked ->
                            locked.decryptKeyPair(new BcPEMDecryptorProvider(passphrase))
                                    .getPrivateKeyInfo();
                        case PKCS8EncryptedPrivateKeyInfo locked ->
                            locked.decryptPrivateKeyInfo(new JceOpenSSLPKCS8DecryptorProviderBuilder()
                                    .setProvider(new BouncyCastleProvider()) // the JDK's takes ASCII alone
                                    .build(passphrase));
                        case null, default -> throw new IOException("the text holds no private key");
                    });
        }
    }

    private static KeyPair pair(PrivateKeyInfo key) throws IOException, GeneralSecurityException {
        var half = publicHalf(PrivateKeyFactory.createKey(key));
        var factory = KeyFactory.getInstance(
                switch (half) {
                    case RSAKeyParameters _ -> "RSA";
                    case ECPublicKeyParameters _ -> "EC";
                    default -> "Ed25519";
                });
        byte[] encoded =
                SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(half).getEncoded();
        // without attributes and the public half, which the JDK does not take
        var bare = new PrivateKeyInfo(key.getPrivateKeyAlgorithm(), key.parsePrivateKey());
        return new KeyPair(
                factory.generatePublic(new X509EncodedKeySpec(encoded)),
                factory.generatePrivate(new PKCS8EncodedKeySpec(bare.getEncoded())));
    }

    private static AsymmetricKeyParameter publicHalf(AsymmetricKeyParameter key) throws GeneralSecurityException {
        return switch (key) {
            case RSAPrivateCrtKeyParameters rsa ->
                new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
            case ECPrivateKeyParameters ec -> {
                var curve = ec.getParameters();
                yield new ECPublicKeyParameters(curve.getG().multiply(ec.getD()).normalize(), curve);
            }
            case Ed25519PrivateKeyParameters ed25519 -> ed25519.generatePublicKey();
            default -> throw new GeneralSecurityException("SSH has no such kind of key");
        };
    }
}
