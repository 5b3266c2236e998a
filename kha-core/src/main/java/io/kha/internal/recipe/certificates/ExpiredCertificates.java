package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.List;

/** Makes a report name expired certificates once, as the cause of what else fails. */
public final class ExpiredCertificates {
    /** The remedy for every expired certificate that an apply replaces. */
    static final String REMEDY =
            "apply a plan; kha renews expired certificates over SSH, and needs no running API for that";

    private static final String CONSEQUENCE = "the cause may be the expired certificates that " + CertificatesCheck.ID
            + " reports: apply a plan first, then verify again";

    /** The groups of checks that fail when certificates have expired. */
    private static final List<String> DEPENDENT = List.of(
            "etcd/",
            "endpoint/",
            "api/",
            "binaries/",
            "control-plane/",
            "nodes/",
            "kube-proxy/",
            "network/",
            "flannel/",
            "flanneld/",
            "controller-manager/",
            "dns/");

    private static final int NAMED = 5;

    private ExpiredCertificates() {}

    /**
     * Puts one finding for all expired certificates first. Findings that may follow from them lose their own remedies, which need the API
     * or would replace members of etcd that lack nothing but a certificate.
     */
    public static List<Finding> explain(List<Finding> findings, Cluster cluster) {
        var expired = findings.stream().filter(ExpiredCertificates::isCause).toList();
        if (expired.isEmpty()) {
            return findings;
        }
        var hosts = expired.stream().map(Finding::host).distinct().toList();
        var central = Where.mastersAndEtcd(cluster).stream().anyMatch(host -> hosts.contains(host.name()));
        var all = new ArrayList<>(List.of(merged(expired, hosts, cluster)));
        for (var finding : findings) {
            if (!isCause(finding)) {
                var follows = (central || hosts.contains(finding.host())) && isDependent(finding);
                all.add(
                        follows
                                ? new Finding(
                                        finding.severity(),
                                        finding.check(),
                                        finding.host(),
                                        finding.what(),
                                        CONSEQUENCE)
                                : finding);
            }
        }
        return all;
    }

    /** Whether this is the finding that names the expired certificates. */
    public static boolean isCause(Finding finding) {
        return finding.remedy().equals(REMEDY);
    }

    /** Whether {@link #explain} has put a finding down to expired certificates. */
    public static boolean explains(Finding finding) {
        return finding.remedy().equals(CONSEQUENCE);
    }

    /** Whether a finding comes from a check that needs a working control plane. */
    public static boolean isDependent(Finding finding) {
        return finding.host().equals(Fleet.API.name()) || DEPENDENT.stream().anyMatch(finding.check()::startsWith);
    }

    private static Finding merged(List<Finding> expired, List<String> hosts, Cluster cluster) {
        var first = expired.get(0);
        if (expired.size() == 1) {
            return first;
        }
        var named = String.join(", ", hosts.subList(0, Math.min(NAMED, hosts.size())))
                + (hosts.size() > NAMED ? " and " + (hosts.size() - NAMED) + " more hosts" : "");
        return new Finding(
                first.severity(),
                first.check(),
                hosts.size() == 1 ? first.host() : "",
                expired.size() + " certificates have expired on " + named + " (" + Remedy.CERTIFICATES.in(cluster)
                        + " lists them); for example, on " + first.host() + " " + first.what(),
                REMEDY);
    }
}
