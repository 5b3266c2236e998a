package io.kha.internal.recipe.pki;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Rotation;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.pki.Lifetimes.Lifetime;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.ParseCache;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.transport.Read;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The CAs that have expired, or else those that expire soon. No certificate is valid for longer than its CA, so a renewal does not help.
 *
 * @param signers the certificates with which the masters sign; at least one
 */
public record CaExpiry(Map<CaFiles, X509Certificate> signers, Fleet fleet) {
    private static final String MANUAL =
            "as the section \"When a CA has expired\" of the manual's page guides/operate/certificates.md shows";

    /** What to read on each master. */
    public static List<Read<?>> reads(Cluster cluster) {
        return CaFiles.of(cluster).stream().<Read<?>>map(CaExpiry::read).toList();
    }

    private static Read.Certificates read(CaFiles ca) {
        return new Read.Certificates(ca.certificate());
    }

    /** The CAs that have expired; if none has, those that are due. */
    public static Optional<CaExpiry> of(Fleet fleet, Predicate<Lifetime> due) {
        return expired(fleet).or(() -> matching(fleet, due));
    }

    public static Optional<CaExpiry> expired(Fleet fleet) {
        return matching(fleet, life -> !life.end().isAfter(fleet.now()));
    }

    private static Optional<CaExpiry> matching(Fleet fleet, Predicate<Lifetime> which) {
        var signers = new EnumMap<CaFiles, X509Certificate>(CaFiles.class);
        for (var ca : CaFiles.of(fleet.cluster())) {
            signers(ca, fleet)
                    .filter(it -> which.test(Lifetimes.of(it)))
                    .min(Comparator.comparing(it -> Lifetimes.of(it).end()))
                    .ifPresent(it -> signers.put(ca, it));
        }
        return Optional.of(new CaExpiry(signers, fleet)).filter(_ -> !signers.isEmpty());
    }

    /** A master signs with the first certificate of a bundle. */
    private static Stream<X509Certificate> signers(CaFiles ca, Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .map(fleet.advisory()::seen)
                .map(seen -> ParseCache.get(
                        seen,
                        List.of(CaExpiry.class, seen.host(), ca),
                        Known.orElse(() -> seen.get(read(ca)), ""),
                        CertificateText::readable))
                .flatMap(bundle -> bundle.stream().limit(1));
    }

    /** Refuses a plan while a CA has expired. */
    public static Optional<Decision> refusal(Fleet fleet) {
        return expired(fleet)
                .map(it ->
                        Reported.refused(fleet, "pki", it.what().withCode(ErrorCode.CERTIFICATE_PROBLEM), it.remedy()));
    }

    /** Whether a certificate is one of these CAs, or was signed by one and lasts as long as it can. */
    public boolean limits(String pem) {
        return CertificateText.readable(pem).stream()
                .anyMatch(it -> signers.values().stream()
                        .anyMatch(ca -> it.equals(ca)
                                || (it.getBasicConstraints() < 0
                                        && !Lifetimes.of(it)
                                                .end()
                                                .isBefore(Lifetimes.of(ca).end())
                                        && LeafCheck.signedBy(it, ca))));
    }

    /** When the first of these CAs expires. */
    public Instant end() {
        return signers.values().stream()
                .map(it -> Lifetimes.of(it).end())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    public boolean hasPassed() {
        return !end().isAfter(fleet.now());
    }

    public Diagnostic what() {
        var files = signers.keySet().stream().map(CaFiles::certificate).toList();
        var subject = files.size() == 1 ? "a CA" : files.size() + " CAs";
        var verb = hasPassed() ? " expired at " : files.size() == 1 ? " expires at " : " expire at ";
        return Diagnostics.of(subject + verb + end())
                .withDetail(": ", String.join(", ", files))
                .withDetail(". ", "No certificate is valid for longer than its CA, and a renewal does not extend a CA");
    }

    public Remedies remedy() {
        if (hasPassed() || OutsideAuthority.outside(fleet.cluster())) {
            return Remedies.of(
                    Remedies.manual("extend each such CA with openssl, " + MANUAL), ", then ", Remedy.RENEW.run());
        }
        return rotation(signers.keySet().stream().toList(), fleet);
    }

    /** The advice to replace CAs that are still valid, or to go on with the rotation that is under way. */
    public static Remedies rotation(List<CaFiles> cas, Fleet fleet) {
        var keys = Stream.of(Rotation.Key.values())
                .filter(key -> CaFiles.of(key).filter(cas::contains).isPresent())
                .toList();
        return Known.orEmpty(() -> RotationNote.underWay(fleet))
                .map(note -> Remedies.of("finish the rotation: ", note.remedy(fleet.cluster())))
                .orElseGet(() -> Remedies.of(
                        "before then, take " + String.join(", ", RotationNote.spelled(keys, fleet))
                                + " through all three stages of a rotation, beginning with ",
                        Remedy.ROTATE_KEYS.of(Rotation.TRUST_BOTH)));
    }
}
