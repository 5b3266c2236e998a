package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that every apiserver knows all etcd members. kubeadm writes the list when it makes the master, so later members are missing. */
public final class EtcdServersCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    private static final Pattern SERVERS = Pattern.compile("(?m)^\\s*- --etcd-servers=(\\S+)\\s*$");

    public EtcdServersCheck() {
        // With stacked etcd, an apiserver uses its own member.
        super("etcd/servers", Where.unlessStacked(Cluster::masters), List.of(Apiservers.MANIFEST));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        for (var master : fleet.answering(hosts(fleet.cluster()))) {
            var servers = servers(fleet.seen(master));
            if (servers.isEmpty()) {
                continue; // no control plane, which other checks report
            }
            var missing = new ArrayList<>(KubeadmDocuments.etcdEndpoints(fleet.cluster()));
            missing.removeAll(servers);
            if (!missing.isEmpty()) {
                findings.add(error(
                        fleet,
                        master.name(),
                        "the apiserver does not know the etcd members at " + String.join(", ", missing)
                                + ", so it fails if the other members fail",
                        Remedy.APPLY.as("apply a plan, which updates the apiservers one at a time")));
            }
        }
        return Finding.differences(findings);
    }

    /** The members that a master's apiserver uses; none if the master has no apiserver. */
    public static List<String> servers(Seen seen) {
        var servers = SERVERS.matcher(seen.text(Apiservers.MANIFEST.path()));
        return servers.find() ? List.of(servers.group(1).split(",")) : List.of();
    }
}
