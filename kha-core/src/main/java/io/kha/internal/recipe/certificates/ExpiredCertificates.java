package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes a report name expired certificates once, as the cause of what else fails. */
public final class ExpiredCertificates {
    private static final int NAMED = 5;

    private final List<Diagnostic> expired;
    private final List<String> hosts;
    private final Cluster cluster;
    private final boolean central;
    private final Predicate<Diagnostic> dependent;

    /** {@code dependent} tells whether a finding comes from a check that needs a working control plane. */
    public ExpiredCertificates(List<Finding> findings, Cluster cluster, Predicate<Diagnostic> dependent) {
        this.expired = findings.stream()
                .filter(finding -> finding.is(Kind.EXPIRED))
                .map(Finding::listed)
                .toList();
        this.hosts =
                expired.stream().flatMap(it -> it.hosts().stream()).distinct().toList();
        this.central = Where.mastersAndEtcd(cluster).stream().map(Host::name).anyMatch(hosts::contains);
        this.cluster = cluster;
        this.dependent = dependent;
    }

    /**
     * Puts one finding for all expired certificates first. Findings that may follow from them lose their own remedies, which need the API
     * or would replace members of etcd that lack nothing but a certificate.
     */
    public List<Finding> explain(List<Finding> findings) {
        if (expired.isEmpty()) {
            return findings;
        }
        var first =
                findings.stream().filter(it -> it.is(Kind.EXPIRED)).findFirst().orElseThrow();
        boolean ofCa = first.is(Kind.EXPIRED_CA);
        var cure = ofCa ? Remedies.of(first.diagnostic()) : CertificatesCheck.renewal(cluster);
        var others = findings.stream()
                .filter(finding -> !finding.is(Kind.EXPIRED))
                .map(finding -> mayCause(finding)
                        ? finding.map(own -> Remedies.of(
                                        "the cause may be the expired certificates: ",
                                        cure,
                                        Remedy.RETRY.as(" first, then verify again"))
                                .to(own, cluster.wording()))
                        : finding);
        if (ofCa) {
            return Stream.concat(Stream.of(first), others).toList();
        }
        var what = expired.size() == 1 ? expired.getFirst().what() : expired.size() + " certificates have expired";
        var root = new Finding(Remedies.of(first.listed()).to(merged(), cluster.wording()), Kind.EXPIRED)
                .root(Rank.CERTIFICATE, hosts, Diagnostic.error("", what, cure.text(cluster.wording())));
        return Stream.concat(Stream.of(root), others).toList();
    }

    public boolean mayCause(Finding finding) {
        return !finding.is(Kind.EXPIRED)
                && (central || hosts.contains(finding.diagnostic().host()))
                && (dependent.test(finding.diagnostic())
                        || (finding.rank() == Rank.KUBELET
                                && hosts.contains(finding.diagnostic().host())));
    }

    private Diagnostic merged() {
        var first = expired.getFirst();
        if (expired.size() == 1) {
            return first;
        }
        var named = String.join(", ", hosts.subList(0, Math.min(NAMED, hosts.size())))
                + (hosts.size() > NAMED ? " and " + (hosts.size() - NAMED) + " more hosts" : "");
        return Diagnostic.finding(
                        first.severity(),
                        first.check(),
                        hosts.size() == 1 ? first.host() : "",
                        expired.size() + " certificates have expired on " + named + " ("
                                + Remedy.CERTIFICATES.mention().text(cluster.wording())
                                + " lists them); for example, on "
                                + first.host() + " " + first.what(),
                        first.remedy())
                .withRemedies(first.remedy(), first.remedies());
    }
}
