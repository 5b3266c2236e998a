package io.kha.internal.pki;

import io.kha.ErrorCode;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;
import org.bouncycastle.operator.bc.BcRSAContentSignerBuilder;

/**
 * Makes certificates. Their validity begins five minutes in the past, for hosts whose clocks lag. Serial numbers have 128 random bits,
 * signatures use SHA-256. Thread-safe if the randomness and the key maker are.
 */
public record Issuer(SecureRandom random, KeyMaker keys) {
    /** How far in the past the validity of a new certificate begins. */
    static final Duration BACKDATED = Duration.ofMinutes(5);

    /** Makes a self-signed CA that cannot sign further CAs. */
    public CertificateAuthority authority(String commonName, Duration validity, Instant now) {
        var pair = keys.make();
        var name = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, commonName)
                .build();
        var builder = builder(name, now.minus(BACKDATED), now.plus(validity), name, pair.getPublic());
        try {
            var utils = new JcaX509ExtensionUtils();
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(usage(pair.getPublic()) | KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier, false, utils.createSubjectKeyIdentifier(pair.getPublic()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("a certificate extension cannot be encoded", e);
        }
        return new CertificateAuthority(sign(builder, pair.getPrivate()), Keys.write(pair));
    }

    /** Makes a leaf certificate with a new key. The certificate ends no later than its CA. */
    public Leaf leaf(CertificateAuthority authority, LeafRequest request, Instant now) {
        var pair = keys.make();
        return new Leaf(certificate(authority, request, pair.getPublic(), now), Keys.write(pair));
    }

    /** Makes a certificate with the key and the names of an earlier one. */
    public String extended(CertificateAuthority authority, LeafRequest request, String earlier, Instant now) {
        return certificate(
                authority, request.namedAs(earlier), Certificates.first(earlier).getPublicKey(), now);
    }

    private String certificate(CertificateAuthority authority, LeafRequest request, PublicKey key, Instant now) {
        var ca = Certificates.first(authority.certificate());
        var end = Collections.min(
                List.of(now.plus(request.validity()), ca.getNotAfter().toInstant()));
        if (!end.isAfter(now)) {
            throw ErrorCode.CERTIFICATE_PROBLEM.exception("the CA \""
                    + ca.getSubjectX500Principal().getName() + "\" expired at "
                    + ca.getNotAfter().toInstant() + " and can no longer sign certificates; give or make a new CA");
        }
        var subject = new X500NameBuilder(BCStyle.INSTANCE);
        request.organizations().forEach(o -> subject.addRDN(BCStyle.O, new DERUTF8String(o)));
        subject.addRDN(BCStyle.CN, new DERUTF8String(request.commonName())); // a plain string with # would be hex

        try {
            var issuer = new JcaX509CertificateHolder(ca).getSubject();
            var builder = builder(issuer, now.minus(BACKDATED), end, subject.build(), key);
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(usage(key)));
            addExtensions(builder, request, ca);
            return sign(builder, Keys.read(authority.key()).getPrivate());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("a certificate extension cannot be encoded", e);
        }
    }

    private static int usage(PublicKey key) {
        return KeyUsage.digitalSignature | (key.getAlgorithm().equals("RSA") ? KeyUsage.keyEncipherment : 0);
    }

    private static void addExtensions(X509v3CertificateBuilder builder, LeafRequest request, X509Certificate ca)
            throws IOException, GeneralSecurityException {

        builder.addExtension(
                Extension.extendedKeyUsage,
                false,
                new ExtendedKeyUsage(request.profile().purposes()));
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.authorityKeyIdentifier, false, identifierOf(ca));
        var sans = new ArrayList<GeneralName>();
        request.names().forEach(n -> sans.add(new GeneralName(GeneralName.dNSName, n)));
        request.addresses().forEach(a -> sans.add(new GeneralName(GeneralName.iPAddress, a)));
        if (!sans.isEmpty()) {
            builder.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(sans.toArray(GeneralName[]::new)));
        }
    }

    /** The CA's own key identifier, which is not always a SHA-1 (Go's is not since 1.25). */
    private static AuthorityKeyIdentifier identifierOf(X509Certificate ca)
            throws IOException, GeneralSecurityException {
        var own = new JcaX509CertificateHolder(ca).getExtension(Extension.subjectKeyIdentifier);
        return own == null
                ? new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(ca.getPublicKey())
                : new AuthorityKeyIdentifier(
                        SubjectKeyIdentifier.getInstance(own.getParsedValue()).getKeyIdentifier());
    }

    private X509v3CertificateBuilder builder(
            X500Name issuer, Instant begin, Instant end, X500Name subject, PublicKey key) {
        return new X509v3CertificateBuilder(
                issuer,
                new BigInteger(128, random).max(BigInteger.ONE),
                new Time(Date.from(begin), Locale.ROOT),
                new Time(Date.from(end), Locale.ROOT),
                subject,
                SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    }

    /** Signs with Bouncy Castle: the JDK's signer keeps the exponent of every RSA key in a static cache. */
    private String sign(X509v3CertificateBuilder builder, PrivateKey key) {
        try {
            var signer = signer(key.getAlgorithm().equals("RSA")).build(PrivateKeyFactory.createKey(key.getEncoded()));
            return Pem.write("CERTIFICATE", builder.build(signer).getEncoded());
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException("the key cannot sign: " + key.getAlgorithm(), e);
        }
    }

    private BcContentSignerBuilder signer(boolean rsa) {
        var algorithm = new DefaultSignatureAlgorithmIdentifierFinder().find(rsa ? "SHA256withRSA" : "SHA256withECDSA");
        var digest = new DefaultDigestAlgorithmIdentifierFinder().find(algorithm);
        return rsa
                ? new BcRSAContentSignerBuilder(
                        algorithm, digest) // the signature does not depend on the random numbers of RSA blinding
                : new BcECContentSignerBuilder(algorithm, digest).setSecureRandom(random);
    }
}
