package io.kha.internal.pki;

import io.kha.Secret;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;

/** Decides whether a certificate on a host has to be renewed. */
public final class LeafCheck {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private LeafCheck() {}

    /**
     * The reason to renew a certificate, in words; empty if the certificate is still good.
     *
     * @param certificate as it is on the host, PEM
     * @param wanted the names, addresses and uses that the certificate needs; more are allowed
     * @param authorities the CA's certificate, or several, one of which must be the signer
     * @param now the time
     * @param renewBefore how long before its end a certificate is renewed
     */
    public static Optional<String> reasonToRenew(
            String certificate, LeafRequest wanted, String authorities, Instant now, Duration renewBefore) {
        X509Certificate leaf;
        try {
            leaf = Certificates.first(certificate);
        } catch (BadPemException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        List<X509Certificate> signers;
        try {
            signers = Certificates.authorities(authorities).stream()
                    .filter(ca -> signedBy(leaf, ca))
                    .toList();
        } catch (BadPemException e) {
            return Optional.of("the CA's certificate cannot be read: " + e.getMessage());
        }
        if (signers.isEmpty()) {
            return Optional.of("the certificate is not signed by the CA");
        }
        if (leaf.getNotBefore().toInstant().isAfter(now)) {
            return Optional.of(
                    "the certificate is not valid before " + leaf.getNotBefore().toInstant());
        }
        var end = leaf.getNotAfter().toInstant();
        if (!end.isAfter(now)) {
            return Optional.of("the certificate expired at " + end);
        }
        if (!end.isAfter(now.plus(renewBefore)) && !endsWith(leaf, signers)) {
            return Optional.of("the certificate expires in " + inWords(Duration.between(now, end)));
        }
        return reasonInContent(leaf, wanted);
    }

    /** Whether only its time is a reason to renew a certificate with the names that it has. A host must get no other certificate signed. */
    public static boolean isDue(
            String certificate, LeafRequest wanted, String authorities, Instant now, Duration renewBefore) {
        return isLeafOf(certificate, authorities)
                && reasonInContent(Certificates.first(certificate), wanted.namedAs(certificate))
                        .isEmpty()
                && reasonToRenew(certificate, wanted.namedAs(certificate), authorities, now, renewBefore)
                        .isPresent();
    }

    /** Whether one of the authorities has signed a certificate that is no authority. A text that cannot be read has no such certificate. */
    public static boolean isLeafOf(String certificate, String authorities) {
        try {
            var leaf = Certificates.first(certificate);
            return leaf.getBasicConstraints() < 0
                    && Certificates.authorities(authorities).stream().anyMatch(ca -> signedBy(leaf, ca));
        } catch (BadPemException _) {
            return false;
        }
    }

    /** Whether a readable certificate is for a public key, which is PEM as {@code openssl pkey -pubout} prints it. */
    public static boolean isFor(String certificate, String publicKey) {
        return Keys.write(Certificates.first(certificate).getPublicKey())
                .strip()
                .equals(publicKey.strip());
    }

    /**
     * Whether the first certificate of a text is for a private key.
     *
     * @throws BadPemException if either cannot be read
     */
    public static boolean isFor(String certificate, Secret key) {
        return Certificates.first(certificate)
                .getPublicKey()
                .equals(Keys.read(key).getPublic());
    }

    private static Optional<String> reasonInContent(X509Certificate leaf, LeafRequest wanted) {
        try {
            var subject = new JcaX509CertificateHolder(leaf).getSubject();
            if (!valuesOf(subject, BCStyle.CN).contains(wanted.commonName())) {
                return Optional.of("the certificate lacks the common name " + wanted.commonName());
            }
            if (!valuesOf(subject, BCStyle.O).containsAll(wanted.organizations())) {
                return Optional.of(
                        "the certificate lacks the organization " + String.join(", ", wanted.organizations()));
            }
            var usage = leaf.getExtendedKeyUsage();
            if (usage == null || !usage.containsAll(wanted.profile().oids())) {
                return Optional.of("the certificate is not for use as "
                        + wanted.profile().name().toLowerCase(Locale.ROOT));
            }
            return lacking(wanted.addresses(), sans(leaf, IP_ADDRESS), "address")
                    .or(() -> lacking(wanted.names(), sans(leaf, DNS_NAME), "name"));
        } catch (GeneralSecurityException e) {
            return Optional.of("the certificate is malformed: " + e.getMessage());
        }
    }

    private static Optional<String> lacking(Set<String> wanted, Set<String> have, String what) {
        return wanted.stream()
                .filter(w -> !have.contains(w))
                .findFirst()
                .map(w -> "the certificate lacks the " + what + " " + w);
    }

    /** The groups of a client's certificate. */
    public static List<String> groups(String certificate) {
        return valuesOf(
                X500Name.getInstance(Certificates.first(certificate)
                        .getSubjectX500Principal()
                        .getEncoded()),
                BCStyle.O);
    }

    /** The common name of a certificate's subject; empty if it has none. */
    public static String commonName(X509Certificate certificate) {
        var subject = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        return valuesOf(subject, BCStyle.CN).stream().findFirst().orElse("");
    }

    /** The DNS names and addresses in a certificate. */
    public static List<String> names(String certificate) {
        var leaf = Certificates.first(certificate);
        return Stream.of(DNS_NAME, IP_ADDRESS)
                .flatMap(kind -> sans(leaf, kind).stream())
                .toList();
    }

    private static Set<String> sans(X509Certificate leaf, int kind) {
        var found = new TreeSet<String>();
        try {
            var all = leaf.getSubjectAlternativeNames();
            if (all != null) {
                all.stream()
                        .filter(san -> san.get(0).equals(kind))
                        .map(san -> (String) san.get(1))
                        .map(san -> kind == IP_ADDRESS ? LeafRequest.canonical(san) : san)
                        .forEach(found::add);
            }
        } catch (CertificateParsingException _) {
            return Set.of();
        }
        return Collections.unmodifiableSet(found);
    }

    private static List<String> valuesOf(X500Name name, ASN1ObjectIdentifier attribute) {
        return Arrays.stream(name.getRDNs(attribute))
                .map(rdn -> rdn.getFirst().getValue())
                .filter(ASN1String.class::isInstance)
                .map(value -> ((ASN1String) value).getString())
                .toList();
    }

    /** Whether a CA has signed a certificate. */
    public static boolean signedBy(X509Certificate leaf, X509Certificate ca) {
        try {
            leaf.verify(ca.getPublicKey());
            return leaf.getIssuerX500Principal().equals(ca.getSubjectX500Principal());
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** Whether the leaf ends with its CA. A new leaf would end at the same time, so only a new CA helps. */
    private static boolean endsWith(X509Certificate leaf, List<X509Certificate> signers) {
        return signers.stream()
                .noneMatch(ca ->
                        leaf.getNotAfter().toInstant().isBefore(ca.getNotAfter().toInstant()));
    }

    private static String inWords(Duration left) {
        return left.toDays() > 0 ? left.toDays() + " days" : left.toHours() + " hours";
    }
}
