package io.kha.internal.recipe.renewal;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.SettingsKept;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.drift.ConfigsRewritten;
import io.kha.internal.recipe.etcd.StackedEtcdKept;
import io.kha.internal.recipe.host.DiskSpace;
import io.kha.internal.recipe.host.HostFacts;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.kubeadm.KubeadmRun;
import io.kha.internal.recipe.pki.AuthoritiesPlaced;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.OutsideAuthority;
import io.kha.internal.recipe.rotation.StaleMasters;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Refuses a renewal on hosts of another cluster, without valid CAs, or with a clock by which the certificates would not be valid yet. */
final class RenewalAllowed extends NamedStep implements Reviewer {
    RenewalAllowed() {
        super(StepId.RENEW_ALLOWED, "the certificates can be renewed");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Lists.with(History.READS, HostFacts.CLOCK, DiskSpace.SYSTEM),
                new AuthoritiesPlaced().reads(scope),
                new SettingsKept().reads(scope),
                new StackedEtcdKept().reads(scope),
                new ConfigsRewritten().reads(scope), // for the review of lost files
                StaleMasters.READS,
                Pending.DOCUMENTS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var foreign = Ownership.refusal(seen.host(), fleet);
        if (foreign.isPresent()) {
            var why = foreign.get();
            return new Decision.Refused(why.withCode(ErrorCode.OTHER_CLUSTER));
        }
        if (cluster.binaries().isEmpty() && !Release.of(cluster).isMaintained()) {
            return Decision.refused(
                    "kubernetes",
                    "kha does not renew the certificates of kubeadm " + cluster.kubernetes(),
                    "verify the cluster: the findings say how to renew each by hand");
        }
        var stale = ControlPlane.notBuilt(fleet)
                .or(() -> StaleMasters.refusal(fleet))
                .or(() -> CaExpiry.refusal(fleet));
        if (stale.isPresent()) {
            return stale.get();
        }
        boolean signs = OutsideAuthority.outside(cluster)
                || CaFiles.of(cluster).stream()
                        .allMatch(ca -> ca.masterWithKey(fleet).isPresent());
        if (!signs || ControlPlane.existing(fleet).isEmpty()) {
            return Decision.refused(
                    "masters",
                    "no master that answers has a control plane with the cluster's CAs",
                    "use a definition that names a running master of the cluster");
        }
        if (Where.isNode(cluster, seen.host()) && asDefined(seen, fleet) instanceof Decision.Refused refused) {
            return refused;
        }
        return Ownership.hasName(seen.host(), fleet)
                ? HostFacts.clock(seen).orElseGet(Decision::satisfied)
                : Decision.satisfied();
    }

    /** The steps take these from the definition, and no apply could change them either. Kubeconfigs of units get its endpoint too. */
    private static Decision asDefined(Seen seen, Fleet fleet) {
        var node = fleet.cluster().binaries().isPresent()
                ? new SettingsKept().decide(seen, fleet)
                : KubeadmRun.otherNode(seen, fleet).orElseGet(Decision::satisfied);
        return node instanceof Decision.Refused || !Roles.isMaster(seen) ? node : StackedEtcdKept.kind(seen, fleet);
    }

    /** A rotation has the same rules as in an apply. A CA that is due is work that the renewal has to leave. */
    @Override
    public Review review() {
        return new Review(
                Topic.ROTATION,
                plan -> Known.orEmpty(() -> StaleMasters.refusal(plan.fleet())).isPresent()
                        ? List.of()
                        : Lists.concat(dueAuthorities(plan), RotationNote.review(plan)));
    }

    private static List<Diagnostic> dueAuthorities(Draft plan) {
        var fleet = plan.fleet();
        var due = fleet.now().plus(fleet.cluster().pki().renewBefore());
        return CaExpiry.of(fleet, life -> life.end().isBefore(due) || CertificatesCheck.endsSoon(life, fleet))
                .filter(it -> !it.hasPassed())
                .map(it -> Diagnostics.postponed(Reported.warning(fleet, "", it.what(), it.remedy())))
                .stream()
                .toList();
    }
}
