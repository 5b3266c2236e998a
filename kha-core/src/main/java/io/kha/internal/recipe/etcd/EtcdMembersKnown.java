package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/**
 * Waits for etcd's member list if a member needs a restart and the list is unknown. Without the list kha does not know whether etcd has
 * members that are not in the definition. From etcd 3.5 on the list needs a quorum; before, a member returns its own copy. Stopped
 * members are started before this step. A cluster of one member that does not serve is not waited for, because a restart may repair it.
 */
public final class EtcdMembersKnown extends NamedStep {
    public EtcdMembersKnown() {
        super(StepId.ETCD_TELLS, "etcd's member list is known");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.with(member.reads(), member.membersRead(), member.healthRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        return member.configured(seen) || member.membership(seen).known() || member.alone() && !member.mayServe(seen)
                ? Decision.satisfied()
                : Decision.change("a member needs a restart, but etcd's member list is unknown", member.awaitMembers());
    }
}
