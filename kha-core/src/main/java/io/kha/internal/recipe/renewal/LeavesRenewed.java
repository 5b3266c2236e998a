package io.kha.internal.recipe.renewal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.binaries.UnitCertificates;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.etcd.EtcdCertificates;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.pki.EtcdClientCertificate;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renews the certificates that kha has issued to a host, with the names that they have. Each takes one atomic write, so a member of etcd
 * is never without its certificate, and need not wait for an absent one.
 */
final class LeavesRenewed extends NamedStep implements MaintenanceStep {
    private static final Read.File ETCDCTL = Read.file(EtcdProgram.path("etcdctl", true));

    LeavesRenewed() {
        super(StepId.RENEW_CERTIFICATES, "kha's certificates do not expire soon");
    }

    private static List<LeafFiles> leaves(Host host, Cluster cluster) {
        var leaves = new ArrayList<>(UnitCertificates.own(RenewalRecipe.programs(host, cluster), host, cluster));
        if (!cluster.etcd().isStacked() && cluster.etcd().existing().isEmpty()) {
            leaves.add(EtcdClientCertificate.LEAF);
            leaves.addAll(EtcdCertificates.leaves(host));
        }
        return leaves;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(ServingCertificate.reads(scope));
        reads.add(ETCDCTL);
        for (var leaf : leaves(scope.host(), scope.cluster())) {
            reads.addAll(leaf.reads());
            if (OutsideAuthority.outside(scope.cluster())) {
                reads.add(OutsideAuthority.publicKey(leaf));
            }
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var host = seen.host();
        var due = leaves(host, cluster).stream()
                .filter(leaf -> leaf.ca().isDue(seen.text(leaf.certificate()), leaf.request(), fleet))
                .toList();
        var ops = new ArrayList<>(ServingCertificate.renewal(seen, fleet));
        if (!due.isEmpty() && cluster.binaries().isPresent() && Roles.isNode(seen)) {
            ops.add(RenewalRead.UNITS.begin());
        }
        for (var leaf : due) {
            var trouble = OutsideAuthority.outside(cluster)
                    ? OutsideAuthority.trouble(leaf, seen, fleet, cluster.pki().renewBefore())
                    : Optional.<String>empty();
            if (trouble.isPresent()) {
                return Decision.refused(
                        host.name(), leaf.certificate() + ": " + trouble.get(), OutsideAuthority.REMEDY);
            }
            ops.addAll(leaf.extended(seen, fleet));
        }
        var member = new EtcdMember(cluster, host, sentEarlier(seen));
        if (!Collections.disjoint(due, EtcdCertificates.leaves(host))
                && member.healthy(fleet.advisory().seen(host))) {
            ops.add(member.awaitHealthy()); // so a bad certificate stays on one member
        }
        return Decision.of("a certificate has expired, or expires soon", ops);
    }

    /** A renewal reads no local binaries, so the host tells whether its etcdctl is from kha or from a package. */
    private static Inventory sentEarlier(Seen seen) {
        var file = seen.get(ETCDCTL);
        return file.isFile()
                ? new Inventory(
                        Map.of("etcdctl", new Content.Local(Path.of("etcdctl"), 0, file.sha256())), Map.of(), List.of())
                : Inventory.EMPTY;
    }
}
