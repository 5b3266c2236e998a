package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Refuses to work on a cluster whose members lack their data, have another cluster's, were removed, or belong to different etcds. */
public final class EtcdDataChecked extends NamedStep implements MaintenanceStep {
    private final boolean restoring;

    /** @param restoring whether the data is about to be replaced, so that it may be missing */
    public EtcdDataChecked(boolean restoring) {
        super(StepId.ETCD_DATA, "the etcd member has the cluster's data");
        this.restoring = restoring;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(EtcdData.reads(scope.cluster()));
        if (!restoring) {
            reads.addAll(EtcdUndivided.readsOf(EtcdMember.of(scope)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var trouble = restoring
                ? EtcdData.foreign(seen, fleet.cluster()).or(() -> unmounted(seen, fleet.cluster()))
                : EtcdData.trouble(seen, fleet)
                        .or(() -> EtcdUndivided.refusal(fleet))
                        .or(() -> removed(seen, fleet));
        return trouble.isPresent() && (restoring || Ownership.isOurs(seen.host(), fleet))
                ? trouble.get()
                : Decision.satisfied();
    }

    /** A member that etcd has removed never starts again with its data, so a plan would wait for it in vain. */
    static Optional<Decision.Refused> removed(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var member = EtcdMember.of(seen.host(), fleet);
        if (!seen.file(Notes.ETCD_FORMED).exists() || !EtcdData.exists(seen, cluster) || member.healthy(seen)) {
            return Optional.empty();
        }
        var list = EtcdJoined.membership(EtcdMember.healthyAmong(cluster.etcdMembers(), fleet), fleet);
        var name = seen.host().name();
        if (!list.known() || list.members().containsValue(name)) {
            return Optional.empty();
        }
        var what = "the host still has etcd data, but the running etcd has no such member";
        var leave = Remedies.NONE.line(
                ". ", Remedy.LEAVING.on(name).as("In both cases, this host must also be removed from the cluster"));
        // A member that the definition does not match may be this one, so no reset is advised yet.
        return Optional.of(
                list.forgotten(cluster).isEmpty()
                        ? Reported.refused(
                                fleet,
                                name,
                                what + ": an interrupted apply has removed it, or a restore left it out",
                                Remedies.of(
                                                "if a restore left it out, its data may be newer than the cluster's. To keep that data, first back it up with ",
                                                Remedy.BACKUP_FROM.mention(name))
                                        .line(
                                                ". ",
                                                "Then remove the host from the cluster, which wipes it: apply a definition that lists it only in ",
                                                Remedy.LEAVING.on(name),
                                                Remedy.APPLY.as(""))
                                        .line(". ", "After that, add the host again"))
                        : Reported.refused(
                                fleet,
                                name,
                                what + ", and has members that are not in the definition",
                                String.join(", ", list.forgotten(cluster)),
                                Remedies.of("if an apply was interrupted, apply its definition again")
                                        .orAfter(
                                                ". ",
                                                "If one of these members is this host, give it its former name and address again")
                                        .orAfter(
                                                ". ",
                                                "Otherwise, ",
                                                list.wayOut(
                                                        cluster,
                                                        EtcdInstructions.addOrLeave(
                                                                        list.withAddresses(list.forgotten(cluster)))
                                                                .and(leave)))));
    }

    /** The restored data would lie under the mount point, and the next boot would bring the old data back. */
    private static Optional<Decision.Refused> unmounted(Seen seen, Cluster cluster) {
        if (!seen.file(Notes.ETCD_FORMED).exists() || EtcdData.exists(seen, cluster)) {
            return Optional.empty();
        }
        return ResetScope.of(seen, cluster)
                .unmounted()
                .map(
                        points -> new Decision.Refused(
                                Diagnostic.error(
                                        seen.host().name(),
                                        "the disk that /etc/fstab has for " + points
                                                + " is not mounted, so etcd's data may still be on it",
                                        "mount it, which may be all that the cluster needs; if the disk is lost, remove its line from /etc/fstab")));
    }
}
