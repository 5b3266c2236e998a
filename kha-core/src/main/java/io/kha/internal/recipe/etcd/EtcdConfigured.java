package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Restarts members that run with an outdated configuration, one at a time. Each must be healthy before the next. */
public final class EtcdConfigured extends NamedStep implements Disruptive {
    private static final String REASON = "the member runs with another configuration";

    public EtcdConfigured() {
        super(StepId.ETCD_CONFIGURED, "etcd's members run with the wanted configuration");
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.with(member.reads(), member.membersRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        if (member.configured(seen)) {
            return Decision.satisfied();
        }
        member.requireMemberList(seen);
        var waits = afterRemovals(seen, fleet);
        return member.strangers(seen, fleet)
                .filter(_ -> waits.isEmpty())
                .or(() -> member.addressChange(seen, fleet))
                .or(() -> FullEtcd.quotaRefusal(seen, fleet))
                .or(() -> waits)
                .orElseGet(() -> Decision.change(REASON, restart(seen, fleet)));
    }

    private static List<Op> restart(Seen seen, Fleet fleet) {
        var snapshot = RaftSnapshot.ifWanted36(seen, fleet).stream()
                .filter(_ ->
                        FullEtcd.status(seen.host(), fleet.advisory()).version().startsWith("3.5."))
                .toList();
        return Lists.concat(snapshot, EtcdMember.of(seen.host(), fleet).restart(seen));
    }

    /** Meanwhile a new member runs the new etcd beside the old ones, as in any rolling upgrade. Earlier steps have compared the versions. */
    private static Optional<Decision> afterRemovals(Seen seen, Fleet fleet) {
        var list = EtcdMember.of(seen.host(), fleet).membership(seen);
        return list.afterRemovals(fleet).filter(_ -> !holdsUpRemovals(list, fleet));
    }

    /** An upgrade waits for this step, joins for the upgrade, and removals for joins. Only a new member removes dead ones earlier. */
    private static boolean holdsUpRemovals(EtcdMembership list, Fleet planned) {
        var fleet = planned.advisory();
        var cluster = fleet.cluster();
        return Pending.upgrade(fleet)
                && fleet.answering(Where.nodes(cluster)).stream().anyMatch(node -> !Roles.isNode(fleet.seen(node)))
                && (fleet.answering(cluster.etcdMembers()).stream()
                                .noneMatch(host -> EtcdJoined.isNew(fleet.seen(host), fleet))
                        || cluster.leaving().stream()
                                .anyMatch(host -> list.mayHave(host, cluster) && EtcdMember.isLive(host, fleet)));
    }

    /** The answer of etcd can only lead to fewer operations. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var member = EtcdMember.of(seen.host(), fleet);
        return unknown.why() == UnknownRead.Why.UNSETTLED && unknown.read().equals(member.membersRead())
                ? Decision.change(REASON, restart(seen, fleet))
                : super.bound(seen, fleet, unknown);
    }
}
