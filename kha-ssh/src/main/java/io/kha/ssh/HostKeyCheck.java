package io.kha.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Diagnostics;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Judges the key of one host, before anything is sent to it. A revoked key is refused whatever else is said of it; then pinned
 * fingerprints decide, or else known_hosts: any key known for the host makes another one a mismatch.
 */
final class HostKeyCheck implements HostKeyVerifier {
    private static final int SMALLEST_RSA = 1024;
    private static final List<String> PLAIN_TYPES =
            List.of("ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "ssh-rsa");
    private static final List<String> SIGNATURES = List.of(
            "ssh-ed25519",
            "ecdsa-sha2-nistp256",
            "ecdsa-sha2-nistp384",
            "ecdsa-sha2-nistp521",
            "rsa-sha2-512",
            "rsa-sha2-256");

    private final Host host;
    private final Set<String> pins;
    private final boolean unknownAccepted;
    private final List<Path> files;
    private final KnownHosts known;
    private final Wording wording;
    private volatile @Nullable TransportException refusal;
    private volatile @Nullable HostKey unknown;

    /** @throws TransportException when a known_hosts file cannot be read or has a malformed line */
    HostKeyCheck(Settings settings, Host host) {
        this.host = host;
        this.wording = settings.wording;
        this.pins = settings.pins.of(host.address(), host.port());
        this.unknownAccepted = settings.unknownAccepted;
        this.files = settings.knownHosts;
        try {
            this.known = KnownHosts.read(files, host.address(), host.port());
        } catch (IOException e) {
            throw new TransportException(
                    Kind.HOST_KEY,
                    host.name(),
                    "the known_hosts file cannot be read: " + e.getMessage()
                            + " (correct that line: kha cannot tell whether the line revokes a key)",
                    e);
        }
    }

    /** Why the key was refused, or null. */
    @Nullable
    TransportException refusal() {
        return refusal;
    }

    /** The host's key, if nothing is known for it or against it. */
    Optional<HostKey> unknownKey() {
        return Optional.ofNullable(unknown);
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey offered) {
        Diagnostic reason;
        if (ofSecurityKey(offered)) {
            reason = Diagnostics.of("the host key or its CA has the type of a security key, which kha did not ask for");
        } else if (offered instanceof Certificate<?> certificate && !small(certificate.getKey())) {
            reason = judge(HostKey.inside(certificate), certificate);
        } else if (offered instanceof Certificate<?> || small(offered)) {
            reason = Diagnostics.of("the host key is an RSA key of less than " + SMALLEST_RSA + " bits")
                    .withDetail(". ", "Make a new host key");
        } else {
            reason = judge(HostKey.of(offered), null);
        }
        refusal = reason == null
                ? null
                : new TransportException(
                        Kind.HOST_KEY,
                        reason.withDetail(". ", "Nothing was sent.").as(Diagnostic.Severity.ERROR, host.name()),
                        null);
        return reason == null;
    }

    /**
     * The types to ask for first: those of keys that are known of the host with its port, as OpenSSH does, so that both see the same key
     * of a host that has several; certificates when an authority is known, and otherwise last. sshj ignores the names of signature
     * algorithms here, such as {@code rsa-sha2-512}.
     */
    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        if (!pins.isEmpty()) {
            return PLAIN_TYPES;
        }
        var keys = known.of(host.address(), host.port(), KnownHosts.Mark.KEY).stream()
                .map(l -> l.key().type())
                .toList();
        if (authorities().isEmpty()) {
            return keys.isEmpty() ? PLAIN_TYPES : keys;
        }
        var certificates = PLAIN_TYPES.stream().map(t -> t + AuthAgent.CERTIFICATE);
        return Stream.concat(certificates, keys.stream()).distinct().toList();
    }

    /** Why a key is refused, or null. */
    private @Nullable Diagnostic judge(HostKey key, @Nullable Certificate<?> certificate) {
        HostKey signer = certificate == null ? null : HostKey.signer(certificate);
        for (var line : known.anyPort(host.address(), host.port(), KnownHosts.Mark.REVOKED)) {
            if (line.key().equals(key) || line.key().equals(signer)) {
                return Diagnostics.of("the host key " + line.key() + " is revoked by " + line.place());
            }
        }
        if (!pins.isEmpty()) {
            return pins.contains(key.fingerprint())
                    ? null
                    : Diagnostics.of("the host key is " + key)
                            .withDetail(", ", "but the pinned key is " + String.join(" or ", pins))
                            .withDetail(". ", "If the host was reinstalled, pin the new key")
                            .withDetail("; ", "otherwise somebody may be intercepting the connection");
        }
        if (certificate != null) {
            String place = authorities().stream()
                    .filter(l -> l.key().equals(signer))
                    .map(KnownHosts.Line::place)
                    .findFirst()
                    .orElse(null);
            if (place != null) {
                String flaw = flaw(certificate);
                return flaw == null
                        ? null
                        : Diagnostics.of("the host certificate, signed by the CA in " + place + ", " + flaw);
            }
        }
        List<KnownHosts.Line> lines = lines(KnownHosts.Mark.KEY);
        if (lines.stream().anyMatch(l -> l.key().equals(key))) {
            return null;
        }
        if (!lines.isEmpty()) {
            var line = lines.getFirst();
            return Diagnostics.of("the host key has changed")
                    .withDetail(": ", "the host shows " + key + ", " + line.place() + " has " + line.key())
                    .withDetail(
                            ". ",
                            "If the host was reinstalled, remove the old key (ssh-keygen -f " + line.file() + " -R '"
                                    + KnownHosts.name(host.address(), host.port()) + "') and add the new key")
                    .withDetail("; ", "otherwise somebody may be intercepting the connection");
        }
        unknown = key;
        return unknownAccepted ? null : unknown(key);
    }

    private Diagnostic unknown(HostKey key) {
        // With the port, for hosts behind one address; a shell would take brackets for a pattern.
        var pinned = KnownHosts.name(host.address(), host.port()).replaceFirst("^\\[([^:]*)]", "$1");
        var file = files.stream()
                .filter(each -> !Settings.MACHINES_KNOWN_HOSTS.contains(each))
                .map(Path::toString)
                .filter(name -> !name.matches("(?i)[/\\\\]dev[/\\\\]null|nul"))
                .findFirst()
                .orElse("FILE, and name that file with " + Remedy.KNOWN_HOSTS.in(wording));
        return Diagnostics.of("the host key " + key + " is not known")
                .withDetail(
                        ". ",
                        "Compare the key with what ssh-keygen -lf /etc/ssh/ssh_host_"
                                + key.type().replaceAll("^ssh-|-sha2.*$", "")
                                + "_key.pub prints on the host's own console")
                .withDetail(
                        ". ",
                        "Then pin the key ("
                                + Remedy.PIN.in(wording, pinned, key.fingerprint())
                                + ") or add the key (ssh-keyscan -p "
                                + host.port() + " " + host.address()
                                + " >> " + file + ")");
    }

    /** The lines about this host; those without a port count when there are none with it. */
    private List<KnownHosts.Line> lines(KnownHosts.Mark mark) {
        List<KnownHosts.Line> lines = known.of(host.address(), host.port(), mark);
        return lines.isEmpty() ? known.of(host.address(), 22, mark) : lines;
    }

    private List<KnownHosts.Line> authorities() {
        return lines(KnownHosts.Mark.AUTHORITY);
    }

    /**
     * In a program that has registered Bouncy Castle, sshj verifies a plain ECDSA signature with such a key. OpenSSH refuses that,
     * because the types differ.
     */
    private static boolean ofSecurityKey(PublicKey offered) {
        HostKey key = offered instanceof Certificate<?> certificate ? HostKey.signer(certificate) : HostKey.of(offered);
        return key.type().startsWith("sk-");
    }

    private static boolean small(PublicKey key) {
        return key instanceof RSAKey rsa && rsa.getModulus().bitLength() < SMALLEST_RSA;
    }

    /** The fault of a certificate whose type and signature sshj has checked, or null. */
    private @Nullable String flaw(Certificate<?> c) {
        Instant now = Instant.now();
        if (now.isBefore(c.getValidAfter().toInstant())
                || !now.isBefore(c.getValidBefore().toInstant())) {
            return "is valid from " + c.getValidAfter().toInstant() + " to "
                    + c.getValidBefore().toInstant() + " only";
        }
        if (!c.getCritOptions().isEmpty()) {
            return "has options that kha does not know: " + c.getCritOptions().keySet();
        }
        String name = host.address().toLowerCase(Locale.ROOT);
        if (!c.getValidPrincipals().contains(name)) {
            return "is for " + c.getValidPrincipals() + ", not for " + name;
        }
        try {
            if (small(new Buffer.PlainBuffer(c.getSignatureKey()).readPublicKey())) {
                return "is signed with an RSA key of less than " + SMALLEST_RSA + " bits";
            }
            String signature = new Buffer.PlainBuffer(c.getSignature()).readString();
            return SIGNATURES.contains(signature)
                    ? null
                    : "is signed with " + signature + ", which is known to be weak";
        } catch (Buffer.BufferException _) {
            return "has a signature that cannot be read";
        }
    }
}
