package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Dns;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.step.Seen;
import java.util.List;

/** {@code dns/settings}: CoreDNS has its ConfigMap, and the settings of the definition. */
final class DnsAsDefined extends ApiCheck {
    DnsAsDefined() {
        super(StepId.DNS_SETTINGS.id(), DnsAsDefined::wanted);
    }

    private static boolean wanted(Cluster cluster) {
        return Addons.hasDns(cluster) && ApiRelease.of(cluster).hasCoreDns();
    }

    @Override
    List<String> paths(Cluster cluster) {
        return cluster.dns().equals(Dns.defaults())
                ? List.of(DnsSpread.DEPLOYMENT, DnsChanges.CONFIG)
                : List.of(DnsSpread.DEPLOYMENT, DnsChanges.CONFIG, DnsChanges.KUBE_DNS);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        if (DnsChanges.lacksConfig(api)) {
            findings.error(
                    "",
                    "the ConfigMap kube-system/coredns is missing, so no new pod of the DNS can start",
                    cluster.binaries().isPresent()
                                    || DnsChanges.replacement(cluster, api).isPresent()
                            ? Remedy.APPLY.as("apply the definition")
                            : installing("coredns", fleet.answering(cluster.masters())));
            return;
        }
        if (cluster.dns().equals(Dns.defaults())) {
            return;
        }
        if (Doc.object(api, DnsSpread.DEPLOYMENT).isEmpty()
                && Doc.object(api, DnsChanges.KUBE_DNS).isEmpty()) {
            return; // dns/pods tells that there is no DNS
        }
        var changes = new DnsChanges(cluster, List.of(), api);
        changes.obstacles().forEach(problem -> findings.warning("", problem.what(), Remedies.of(problem)));
        if (changes.obstacles().isEmpty() && !changes.differences().isEmpty()) {
            findings.warning(
                    Kind.DIFFERS,
                    "",
                    "the cluster DNS differs from the definition: " + String.join("; ", changes.differences()),
                    Remedy.APPLY.as("apply the definition"));
        }
    }
}
