package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdImage;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/**
 * Starts every member that does not run. All members of a new etcd start at once, without waiting for each other. A member with data
 * rejoins. A member without data is not started if etcd already exists, because it would be an empty member under a known name. New
 * members of an existing etcd are left to {@link EtcdJoined}.
 */
public final class EtcdFormed extends NamedStep {
    public EtcdFormed() {
        super(StepId.ETCD_FORMED, "etcd's members run");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                EtcdMember.of(scope).reads(), List.of(Read.file(Notes.ETCD_FORMED)), EtcdImage.reads(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        var refusal = member.modeChange(seen, fleet)
                .or(() -> member.imageRefusal(seen))
                .or(() -> EtcdImage.arm64Refusal(seen, fleet));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (EtcdJoined.isNew(seen, fleet)
                || EtcdJoined.isBegun(seen, fleet) && !EtcdData.exists(seen, fleet.cluster())) {
            return Decision.satisfied();
        }
        var gone = seen.file(Notes.ETCD_FORMED).exists() && !EtcdData.exists(seen, fleet.cluster());
        var data = EtcdData.exists(seen, fleet.cluster());
        var otherSettings =
                member.runs(seen) && (member.startedWithOtherMembers(seen) || !data && !member.configured(seen));
        if (member.runs(seen) && !gone && (data || !otherSettings)) {
            return otherSettings ? waitsForOldAddresses(seen, fleet, member) : Decision.satisfied();
        }
        var formed = fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(m -> fleet.seen(m).file(Notes.ETCD_FORMED).exists())
                .toList();
        if (data) {
            return Decision.change(
                    "the member does not run",
                    fleet.leavesEdits(seen.host())
                            ? List.of(new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.RESTART_NO_WAIT))
                            : member.start(seen));
        }
        if (!formed.isEmpty() && (seen.file(Notes.ETCD_FORMED).exists() || !member.added(seen))) {
            return EtcdData.missing(seen, fleet);
        }
        if (formed.isEmpty()) {
            var existing = mayExist(seen, fleet);
            if (existing.isPresent()) {
                return existing.get();
            }
        }
        return Decision.change(
                otherSettings
                        ? "the member was started with other settings, and etcd has no quorum yet"
                        : "the member does not run",
                member.start(seen));
    }

    /** Refuses to found an etcd if a host of the definition may belong to an existing one. */
    private static Optional<Decision> mayExist(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        if (fleet.answering(members).size() < members.size()) {
            return Optional.of(Reported.refused(
                    fleet,
                    seen.host().name(),
                    "some etcd members" + Repairs.silence(fleet.cluster().etcdMembers(), fleet)
                            + ", and they may hold an existing etcd cluster's data, so kha does not bootstrap a new etcd cluster",
                    Repairs.backOrForgotten(fleet.cluster().etcdMembers(), fleet)));
        }
        return members.stream()
                .filter(host -> EtcdJoined.isBegun(fleet.seen(host), fleet))
                .findFirst()
                .map(
                        joining -> Reported.refused(
                                fleet,
                                joining.name(),
                                Diagnostics.of("an earlier apply began to add the host to an etcd cluster")
                                        .withDetail(", ", "but no other host of the definition is a member of it")
                                        .withDetail(". ", "An apply would bootstrap a second etcd cluster"),
                                Remedies.of("the definition may be out of date: take the host out of it")
                                        .orAfter(
                                                ". ",
                                                "If this is the cluster that you mean, add its other members to the definition; if those are lost, restore a backup")
                                        .orAfter(
                                                ". ",
                                                "To use the host for a new cluster, first let it leave the old one, or reinstall the host if the old cluster is gone")));
    }

    /**
     * Refuses a member that waits for members at old addresses. The addresses are stored in its data, so without a quorum it waits for
     * ever.
     */
    private static Decision waitsForOldAddresses(Seen seen, Fleet fleet, EtcdMember member) {
        var members = fleet.cluster().etcdMembers();
        if (fleet.answering(members).size() < members.size()
                || ControlPlane.existingEtcd(fleet).isPresent()
                || member.mayServe(seen)) {
            return Decision.satisfied();
        }
        return Reported.refused(
                fleet,
                seen.host().name(),
                "etcd was first started with other members or addresses, still waits for these, and has no quorum",
                Remedies.of("restore these addresses")
                        .or(
                                "or, if this etcd never had a quorum and so holds no data, run ",
                                Remedies.command(members, EtcdFolder.wiping(fleet.cluster())),
                                " on every member, then ",
                                Remedy.RETRY));
    }
}
