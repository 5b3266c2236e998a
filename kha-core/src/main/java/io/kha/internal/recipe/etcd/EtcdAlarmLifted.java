package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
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
        ops.addAll(1, forOtherMembers(seen, fleet));
        if (fleet.cluster().etcd().isStacked()) {
            ops.add(Apiservers.awaitReady(
                    host, fleet.cluster())); // it has only this member, which may just have restarted
        }
        return Decision.change("etcd has the alarm NOSPACE", ops);
    }

    /**
     * A member would raise the alarm again if it runs on a leaving or absent host, or without its kubelet. A voter is
     * defragmented through its client port. A learner refuses that, so a leaving one is removed.
     */
    private static List<Op> forOtherMembers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var members = FullEtcd.members(fleet);
        var now = PlannedFleet.advisory(fleet);
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var ops = new ArrayList<Op>();
        var others = new ArrayList<>(Lists.concat(cluster.leaving(), cluster.etcdMembers()));
        others.removeAll(members);
        for (var host : others) {
            var list = EtcdJoined.membership(members, now);
            var peer = EtcdMembership.peer(host, cluster);
            if (list.voters().contains(peer)) {
                if (sizeIfHealthy(host, now.seen(seen.host()), etcdctl)
                        > FullEtcd.limit(FullEtcd.quota(seen, cluster))) {
                    ops.add(EtcdShrunk.defragment(host, etcdctl));
                }
            } else if (cluster.etcd().isStacked()
                    && cluster.leaving().contains(host)
                    && list.peers().containsKey(peer)) {
                ops.add(etcdctl.change("remove", host, members));
            }
        }
        return ops;
    }

    /** A member whose disk hangs still reports its size, but cannot be defragmented. */
    private static long sizeIfHealthy(Host member, Seen asking, Etcdctl etcdctl) {
        var health = etcdctl.command(Etcdctl.url(member.address(), etcdctl.cluster()), "endpoint", "health");
        return asking.get(Read.passing(EtcdHealth.of(health).toArray(String[]::new)))
                        .ok()
                ? EtcdStatus.of(asking.get(EtcdShrunk.status(member, etcdctl))).size()
                : 0;
    }
}
