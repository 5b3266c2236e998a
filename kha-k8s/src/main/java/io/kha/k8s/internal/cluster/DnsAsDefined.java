package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Dns;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.json.Doc;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import java.util.List;

/** {@code dns/settings}: CoreDNS has the settings of the definition. */
final class DnsAsDefined extends ApiCheck {
    @Override
    public String id() {
        return StepId.DNS_SETTINGS.id();
    }

    @Override
    boolean applies(Cluster cluster) {
        return !cluster.dns().equals(Dns.defaults());
    }

    @Override
    List<String> paths(Cluster cluster) {
        return List.of(DnsSpread.DEPLOYMENT, DnsChanges.CONFIG, DnsChanges.KUBE_DNS);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        if (Doc.object(api, DnsSpread.DEPLOYMENT).isEmpty()
                && Doc.object(api, DnsChanges.KUBE_DNS).isEmpty()) {
            return; // dns/pods tells that there is no DNS
        }
        var changes = new DnsChanges(fleet.cluster().dns(), List.of(), api);
        changes.obstacles().forEach(problem -> findings.warning("", problem.what(), problem.remedy()));
        if (changes.obstacles().isEmpty() && !changes.differences().isEmpty()) {
            findings.warning(
                    "", "the DNS is not as defined: " + String.join("; ", changes.differences()), "apply the cluster");
        }
    }
}
