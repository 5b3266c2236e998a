package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdImage;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdV2;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/** Refuses an upgrade of Kubernetes whose etcd would not start with a stacked member's data. kubeadm would notice after the member is down. */
public final class StackedEtcdFollows extends NamedStep implements MaintenanceStep, Reviewer {
    public StackedEtcdFollows() {
        super(StepId.STACKED_NEXT_ETCD, "the next etcd version is compatible with the data");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(Pending.versionReads(), EtcdMember.of(scope).statusRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return replaced(seen, fleet)
                .flatMap(old -> EtcdV2.refusal(seen, fleet.cluster(), old, StackedEtcd.version(fleet.cluster())))
                .orElseGet(Decision::satisfied);
    }

    /** The version of a member that the upgrade takes to another minor version. */
    private static Optional<Semver> replaced(Seen seen, Fleet fleet) {
        return Pending.manifestVersion(seen, fleet.cluster())
                .flatMap(_ -> FullEtcd.status(seen.host(), fleet).release())
                .filter(old ->
                        old.getMinor() < StackedEtcd.version(fleet.cluster()).getMinor());
    }

    @Override
    public Review review() {
        return new Review(Topic.UPGRADE, plan -> warnings(plan.fleet()));
    }

    /** No refusal: kubeadm chooses the patch release, and those of 1.33 and 1.36 are older than etcd's guide asks. */
    private static List<Diagnostic> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        return fleet.answering(Where.stacked(Cluster::masters).apply(cluster)).stream()
                .flatMap(master -> replaced(fleet.seen(master), fleet).stream())
                .sorted()
                .flatMap(old -> EtcdImage.needed(old).stream().map(needed -> warning(fleet, old, needed)))
                .limit(1)
                .toList();
    }

    private static Diagnostic warning(Fleet fleet, Semver old, String needed) {
        var what = "kubeadm upgrades etcd " + old + " to 3." + (old.getMinor() + 1) + ", but etcd's guide asks for "
                + needed + " or later first";
        return old.getMinor() == 5
                ? Reported.warning(
                                fleet,
                                "etcd",
                                what,
                                Remedies.of(
                                        "in that case make a backup and restore it with kha before the upgrade, which removes those members"))
                        .withDetail(
                                ". ",
                                "If this etcd was ever restored by etcdctl 3.4 or older, its former members come back, and no master can join")
                : Diagnostic.warning("etcd", what, "make a backup before the upgrade")
                        .withDetail(". ", "This is kubeadm's own upgrade path");
    }
}
