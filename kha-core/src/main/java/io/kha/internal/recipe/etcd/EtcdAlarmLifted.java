package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lifts the alarm NOSPACE once the members have room, also that of a member which no longer exists. The first member does it for all. */
public final class EtcdAlarmLifted extends FixedReadsStep implements MaintenanceStep, NamedStep.Restoring {
    public static final String LIFT = "lift the alarm NOSPACE";

    private final boolean restoring;

    public EtcdAlarmLifted() {
        this(false);
    }

    private EtcdAlarmLifted(boolean restoring) {
        super(StepId.ETCD_WRITABLE, "etcd accepts writes", FullEtcd::reads);
        this.restoring = restoring;
    }

    /** A restore replaces the members, so their present quotas are no obstacle. */
    @Override
    public EtcdAlarmLifted inRestore() {
        return new EtcdAlarmLifted(true);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        if (FullEtcd.members(fleet).indexOf(host) != 0 || !FullEtcd.isAlarmed(host, fleet)) {
            return Decision.satisfied();
        }
        for (var other : others(fleet)) {
            if (!restoring && keepsFullQuota(other, seen, fleet)) {
                var back = fleet.cluster().leaving().contains(other)
                        ? Remedies.manual("keep " + other + " in the cluster until the larger quota is applied")
                        : Repairs.back(List.of(other), fleet.cluster());
                return Reported.refused(
                        fleet,
                        other.name(),
                        "etcd is full, and this member would keep its old quota and raise the alarm NOSPACE again",
                        back.or("or first apply with the old " + FullEtcd.QUOTA + ", which compacts etcd"));
            }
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

    private static List<Host> others(Fleet fleet) {
        var cluster = fleet.cluster();
        var others = new ArrayList<>(Lists.concat(cluster.leaving(), cluster.etcdMembers()));
        others.removeAll(FullEtcd.members(fleet));
        return others;
    }

    /** Whether a running voter needs a larger quota that it will not get. For an absent host, the others' files and the history tell. */
    private static boolean keepsFullQuota(Host other, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var now = fleet.advisory();
        var wanted = Math.min(FullEtcd.definedQuota(cluster), FullEtcd.quota(seen, cluster));
        var members = FullEtcd.members(fleet);
        var asked = fleet.answers(other) ? List.of(other) : members;
        var quotas = asked.stream().flatMap(host -> FullEtcd.configuredQuota(now.seen(host), cluster).stream());
        return Stream.concat(quotas, fleet.answers(other) ? Stream.empty() : FullEtcd.appliedQuota(now).stream())
                .anyMatch(old -> old < wanted && sizeIfHealthy(other, fleet) > FullEtcd.limit(old));
    }

    /**
     * A member would raise the alarm again if it runs on a leaving or absent host, or without its kubelet. A voter is
     * defragmented through its client port. A learner refuses that, so a leaving one is removed.
     */
    private static List<Op> forOtherMembers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var members = FullEtcd.members(fleet);
        var now = fleet.advisory();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var ops = new ArrayList<Op>();
        for (var host : others(fleet)) {
            var list = EtcdJoined.membership(members, now);
            var peer = EtcdMembership.peer(host, cluster);
            if (list.voters().contains(peer)) {
                if (sizeIfHealthy(host, fleet) > FullEtcd.limit(FullEtcd.quota(seen, cluster))) {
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
    private static long sizeIfHealthy(Host member, Fleet fleet) {
        var now = fleet.advisory();
        // A stacked etcdctl needs the host's own member, which the plan may have yet to start.
        return FullEtcd.members(fleet).stream()
                .filter(host -> !FullEtcd.status(host, now).member().isEmpty())
                .findFirst()
                .map(host -> sizeIfHealthy(member, now.seen(host), Etcdctl.of(fleet.cluster(), fleet.inventory())))
                .orElse(0L);
    }

    private static long sizeIfHealthy(Host member, Seen asking, Etcdctl etcdctl) {
        var health = etcdctl.command(Etcdctl.url(member.address(), etcdctl.cluster()), "endpoint", "health");
        return asking.get(Read.passing(EtcdHealth.of(health).toArray(String[]::new)))
                        .ok()
                ? EtcdStatus.of(asking.get(EtcdShrunk.status(member, etcdctl))).size()
                : 0;
    }
}
