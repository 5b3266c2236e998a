package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Lifts the alarm NOSPACE once the members have room, also that of a member which no longer exists. The first member does it for all. */
public final class EtcdAlarmLifted extends NamedStep implements MaintenanceStep {
    public static final String LIFT = "lift the alarm NOSPACE";

    public EtcdAlarmLifted() {
        super(StepId.ETCD_WRITABLE, "etcd accepts writes");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return FullEtcd.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        if (FullEtcd.members(fleet).indexOf(host) != 0 || !FullEtcd.isAlarmed(host, fleet)) {
            return Decision.satisfied();
        }
        var ops =
                new ArrayList<>(List.of(EtcdMember.of(host, fleet).awaitHealthy(), FullEtcd.script(host, fleet, LIFT)));
        if (fleet.cluster().etcd().isStacked()) {
            ops.addAll(1, withoutLeavingLearners(fleet));
            ops.add(Apiservers.awaitReady(
                    host, fleet.cluster())); // it has only this member, which may just have restarted
        }
        return Decision.change("etcd has the alarm NOSPACE", ops);
    }

    /** Such a learner keeps its full database and its quota, so it would raise the alarm again. */
    private static List<Op> withoutLeavingLearners(Fleet fleet) {
        var cluster = fleet.cluster();
        var voters = FullEtcd.members(fleet);
        return cluster.leaving().stream()
                .filter(host -> {
                    var list = EtcdJoined.membership(voters, PlannedFleet.advisory(fleet));
                    var peer = EtcdMembership.peer(host, cluster);
                    return list.peers().containsKey(peer) && !list.voters().contains(peer);
                })
                .map(host -> Etcdctl.of(cluster, fleet.inventory()).change("remove", host, voters))
                .toList();
    }
}
