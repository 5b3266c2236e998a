package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Waits for the members that a restore had stopped before a new one joins them. {@code EtcdJoined} would take them for lost. */
final class RestoredQuorumAwaited extends NamedStep implements MaintenanceStep {
    RestoredQuorumAwaited() {
        super(StepId.RESTORE_QUORUM, "the restored etcd members have a quorum");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(
                EtcdMember.of(scope).healthRead(), EtcdMember.of(scope).membersRead(), Read.file(Notes.ETCD_FORMED));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var members = new RestoreProgress(fleet).members();
        var member = EtcdMember.of(seen.host(), fleet);
        var having = members.stream()
                .filter(each -> each.file(Notes.ETCD_FORMED).exists())
                .map(Seen::host)
                .toList();
        return having.contains(seen.host())
                        && having.size() < members.size()
                        && having.size() > members.size() / 2
                        && !member.healthy(seen)
                ? Decision.change("a member is to join", member.awaitHealthy())
                : Decision.satisfied();
    }
}
