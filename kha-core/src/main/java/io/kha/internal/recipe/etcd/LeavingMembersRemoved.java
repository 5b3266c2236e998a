package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Removes leaving hosts from etcd, dead ones first, each while all members that stay are healthy. The first member that answers does it. */
public final class LeavingMembersRemoved extends NamedStep implements MaintenanceStep {
    public LeavingMembersRemoved() {
        super(StepId.LEAVING_ETCD, "leaving hosts are removed from etcd");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(EtcdMember.of(scope).membersRead(), EtcdMember.of(scope).healthRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var staying = fleet.answering(cluster.etcdMembers());
        if (!staying.getFirst().equals(seen.host())) {
            return Decision.satisfied();
        }
        var list = EtcdJoined.membership(staying, fleet);
        var leaving = cluster.leaving().stream()
                .filter(host -> list.mayHave(host, cluster))
                .sorted(Comparator.comparing(host ->
                        EtcdMember.isLive(host, fleet) && etcd(host, fleet).equals(etcd(seen.host(), fleet))))
                .toList();
        if (leaving.isEmpty()) {
            return Decision.satisfied();
        }
        var away = Repairs.away(cluster.etcdMembers(), fleet);
        if (!away.isEmpty()) {
            return Reported.refused(
                    fleet,
                    "etcd",
                    (list.known()
                                    ? "an etcd member is to be removed"
                                    : "a host in `leaving` may still be an etcd member")
                            + ", but " + Repairs.absence(away, fleet),
                    SurvivingMembers.wayBack(fleet));
        }
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var ops = new ArrayList<Op>(List.of(etcdctl.awaitHealthy(staying)));
        // Before the removals, because no plan comes back here after the last one.
        ops.addAll(RaftSnapshot.ifWanted36(seen, fleet));
        for (var host : leaving) {
            ops.add(etcdctl.change("remove", host, staying));
            ops.add(etcdctl.awaitHealthy(staying));
        }
        return Decision.change(list.known() ? "etcd has the members " + leaving : "etcd's member list is unknown", ops);
    }

    /** A host that serves another etcd, as after a restore, is dead for this one. */
    private static String etcd(Host member, Fleet fleet) {
        return FullEtcd.status(member, fleet).cluster();
    }
}
