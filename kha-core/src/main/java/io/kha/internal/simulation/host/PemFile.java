package io.kha.internal.simulation.host;

import io.kha.Secret;
import io.kha.internal.pki.ServiceAccountKeys;
import io.kha.internal.util.Matches;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/**
 * What a simulated program reads from a PEM file, or from the credentials in a kubeconfig. Public keys are DER in base64.
 *
 * @param key the public key of the first private one
 */
public record PemFile(List<X509Certificate> certificates, List<String> publicKeys, Optional<String> key) {
    private static final Pattern BLOCK = Pattern.compile("(-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----)");
    private static final Pattern EMBEDDED = Pattern.compile("client-(?:certificate|key)-data: \"?((?:[\\w+/=]{4})+)");

    /** Skips the blocks that are damaged. */
    static PemFile of(String text) {
        var all = new StringBuilder(text);
        Matches.of(EMBEDDED, text)
                .forEach(data -> all.append(new String(Base64.getMimeDecoder().decode(data), StandardCharsets.UTF_8)));
        var certificates = new ArrayList<X509Certificate>();
        var publicKeys = new ArrayList<String>();
        var keys = new ArrayList<String>();
        for (var block : Matches.of(BLOCK, all.toString()).toList()) {
            try (var in = new PEMParser(new StringReader(block))) {
                switch (in.readObject()) {
                    case X509CertificateHolder it ->
                        certificates.add(new JcaX509CertificateConverter().getCertificate(it));
                    case SubjectPublicKeyInfo it -> publicKeys.add(text(it.getEncoded()));
                    case PEMKeyPair it -> keys.add(text(it.getPublicKeyInfo().getEncoded()));
                    case PrivateKeyInfo _ ->
                        keys.add(ServiceAccountKeys.of(Secret.of(block))
                                .publicKey()
                                .replaceAll("-----.*-----|\\s", ""));
                    case null, default -> {}
                }
            } catch (IOException | GeneralSecurityException | IllegalStateException | IllegalArgumentException _) {
                continue;
            }
        }
        return new PemFile(certificates, publicKeys, keys.stream().findFirst());
    }

    public static String text(byte[] der) {
        return Base64.getEncoder().encodeToString(der);
    }

    /** Whether this file has the key of another's first certificate. */
    public boolean opens(PemFile other) {
        return other.certificates.stream()
                .limit(1)
                .anyMatch(it -> key.equals(Optional.of(text(it.getPublicKey().getEncoded()))));
    }

    /** Whether one of this file's certificates has signed the first of another. */
    public boolean signed(PemFile other) {
        return other.certificates.stream()
                .limit(1)
                .anyMatch(leaf -> certificates.stream().anyMatch(ca -> {
                    try {
                        leaf.verify(ca.getPublicKey());
                        return true;
                    } catch (GeneralSecurityException _) {
                        return false;
                    }
                }));
    }
}
