package io.kha.internal.checks;

import io.kha.Authority;
import io.kha.Binaries;
import io.kha.Pki;
import io.kha.internal.model.Draft;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.userfiles.SignedFolder;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks that given CAs can sign and are valid now, and that the lifetimes of certificates fit together. */
record PkiCheck(Instant now) implements Check {
    private static final Duration CENTURY = Duration.ofDays(36_500);

    @Override
    public void check(Draft draft, Findings findings) {
        Pki pki = draft.pki();
        var keys = new HashMap<PublicKey, String>();
        authority("pki.clusterCa", pki.clusterCa(), pki, keys, findings);
        authority("pki.etcdCa", pki.etcdCa(), pki, keys, findings);
        authority("pki.frontProxyCa", pki.frontProxyCa(), pki, keys, findings);
        var binaries = draft.binaries();
        if (binaries != null) {
            binaries.signedIn().ifPresent(folder -> outside(folder, binaries, pki, findings));
        }
        if (pki.hasLeafValidity()) {
            duration("pki.leafValidity", pki.leafValidity(), findings);
        }
        duration("pki.caValidity", pki.caValidity(), findings);
        duration("pki.renewBefore", pki.renewBefore(), findings);
        if (pki.renewBefore().compareTo(pki.leafValidity()) >= 0) {
            findings.error(
                    "pki.renewBefore",
                    "certificates are valid for " + pki.leafValidity().toDays() + " days, but renewal is set to "
                            + pki.renewBefore().toDays() + " days before they expire",
                    "set renewBefore shorter than leafValidity");
        }
        if (pki.leafValidity().compareTo(pki.caValidity()) > 0) {
            findings.error(
                    "pki.leafValidity",
                    "certificates would be valid for longer than their CA",
                    "set leafValidity shorter than caValidity");
        }
        if (pki.hasLeafValidity()
                && !pki.leafValidity().equals(LeafRequest.YEAR)
                && binaries == null
                && draft.version()
                        .filter(version -> !new Release(version).setsValidity())
                        .isPresent()) {
            findings.warning(
                    "pki.leafValidity",
                    "kubeadm before 1.31 issues its certificates for a year, so leafValidity applies only to those that kha issues",
                    "upgrade to Kubernetes 1.31 or later");
        }
    }

    private static void duration(String where, Duration duration, Findings findings) {
        if (duration.compareTo(Duration.ofHours(1)) < 0 || duration.compareTo(CENTURY) > 0) {
            findings.error(
                    where, Shown.time(duration) + " is out of range for certificates", "use one hour to 36500 days");
        }
    }

    private void authority(
            String where, Optional<Authority> given, Pki pki, Map<PublicKey, String> keys, Findings findings) {
        if (given.isEmpty()) {
            return;
        }
        Authority ca = given.get();
        if (!ReadErrors.of(ca).isEmpty()) {
            findings.error(
                    where,
                    Shown.plain(ReadErrors.of(ca)),
                    "give the paths of the CA's certificate and key in PEM form");
            return;
        }
        try {
            var pem = CertificateAuthority.of(ca.certificate(), ca.key()).certificate();
            var certificate = CertificateText.read(pem).getFirst();
            separate(where, keys.putIfAbsent(certificate.getPublicKey(), where), findings);
            valid(where, certificate, pki, findings);
            if (!signs(certificate)) {
                findings.error(
                        where,
                        "the certificate cannot sign other certificates",
                        "give a CA whose keyUsage has keyCertSign");
            }
        } catch (BadPemException e) {
            findings.error(
                    where, Shown.plain(String.valueOf(e.getMessage())), "give the certificate and the key of one CA");
        }
    }

    private void outside(Path folder, Binaries binaries, Pki pki, Findings findings) {
        var where = "binaries.signedIn";
        findings.text(where, folder.toString());
        ReadErrors.of(binaries)
                .lines()
                .forEach(trouble ->
                        findings.error(where, Shown.plain(trouble), "make the file readable, or remove the file"));
        if (pki.clusterCa().or(pki::etcdCa).or(pki::frontProxyCa).isPresent()) {
            findings.error(
                    where,
                    "signedIn says that an external CA signs the certificates, but pki also gives kha a CA",
                    Remedies.either(KeyEdits.remove("signedIn", "binaries.signedIn"), "the CAs in pki"));
        }
        var keys = new HashMap<PublicKey, String>();
        for (var authority : SignedFolder.AUTHORITIES) {
            var file = Shown.plain(folder.resolve(authority).resolve("ca.crt").toString());
            var own = new Findings(false);
            outside(file, binaries.signed().getOrDefault(authority + "/ca.crt", ""), pki, keys, own);
            findings.beneath(where, own);
        }
    }

    private void outside(String file, String pem, Pki pki, Map<PublicKey, String> keys, Findings findings) {
        var remedy =
                "put exactly one certificate into this file, the certificate of the CA that signs the requests in this directory";
        try {
            var all = CertificateText.read(pem);
            if (all.size() != 1) {
                findings.error(
                        file,
                        all.isEmpty()
                                ? "the file contains no certificate"
                                : "the file has " + all.size() + " certificates, and each would be trusted",
                        remedy);
            } else if (all.getFirst().getBasicConstraints() < 0 || !signs(all.getFirst())) {
                findings.error(file, "the certificate is not a CA certificate (CA:TRUE, keyCertSign)", remedy);
            } else {
                separate(file, keys.putIfAbsent(all.getFirst().getPublicKey(), file), findings);
                valid(file, all.getFirst(), pki, findings);
            }
        } catch (BadPemException e) {
            findings.error(file, Shown.plain(String.valueOf(e.getMessage())), remedy);
        }
    }

    /** A CA with two purposes accepts each certificate for both: a kubelet could write to etcd. */
    private static void separate(String where, @Nullable String other, Findings findings) {
        if (other != null) {
            findings.error(
                    where,
                    "the CA is also used as " + other + ", so each certificate would be accepted for both purposes",
                    "give each purpose its own CA"
                            + (where.startsWith("pki.") ? ", or remove one setting and kha makes that CA" : ""));
        }
    }

    private static boolean signs(X509Certificate certificate) {
        boolean[] usage = certificate.getKeyUsage();
        return usage == null || usage[5];
    }

    private void valid(String where, X509Certificate certificate, Pki pki, Findings findings) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant to = certificate.getNotAfter().toInstant();
        if (to.isBefore(now)) {
            findings.error(where, "the certificate expired at " + to, "give a valid certificate");
        } else if (from.isAfter(now)) {
            findings.error(
                    where,
                    "the certificate is not valid before " + from,
                    "give a certificate that is valid now, or correct this machine's clock");
        } else if (pki.hasLeafValidity() && to.isBefore(now.plus(pki.leafValidity()))) {
            findings.warning(
                    where,
                    "the CA's certificate expires at " + to + ", earlier than leafValidity needs",
                    "give a CA that is valid for longer, or shorten leafValidity");
        } else if (!pki.hasLeafValidity() && to.isBefore(now.plus(LeafRequest.YEAR))) {
            findings.warning(
                    where,
                    "the CA's certificate expires at " + to + ", in less than a year",
                    "give a CA that is valid for longer");
        }
    }
}
