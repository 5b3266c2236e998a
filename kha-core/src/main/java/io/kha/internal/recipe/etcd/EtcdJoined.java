package io.kha.internal.recipe.etcd;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds members to an existing etcd, one at a time: as a learner, which has no vote until it has all data. Dead members go first, because etcd
 * adds none beside them: leaving hosts that do not answer, and the former selves of hosts that were installed anew.
 */
public final class EtcdJoined extends NamedStep implements MaintenanceStep {
    private static final Unfinished SNAPSHOT = new Unfinished("raft-snapshot");

    public EtcdJoined() {
        super(StepId.ETCD_JOINED, "the host has joined etcd");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.with(
                member.reads(),
                Read.file(Notes.ETCD_FORMED),
                member.healthRead(),
                member.membersRead(),
                SNAPSHOT.read());
    }

    /** Whether etcd exists, and nothing was done yet to make this host a member. */
    static boolean isNew(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        return !seen.file(Notes.ETCD_FORMED).exists()
                && !member.added(seen)
                && !seen.file(member.data()).exists()
                && !member.runs(seen)
                && ControlPlane.existingEtcd(fleet).isPresent();
    }

    /** Whether kha has begun to make this host a member. An operator's own file is what etcdctl printed, and that member is just started. */
    static boolean isBegun(Seen seen, Fleet fleet) {
        return EtcdMember.of(seen.host(), fleet).added(seen)
                && !seen.file(Notes.ETCD_FORMED).exists()
                && seen.text(EtcdUnit.ENVIRONMENT).startsWith("# Written by kha");
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        var member = EtcdMember.of(host, fleet);
        var begun = isBegun(seen, fleet) && !member.healthy(seen);
        if (!begun && !isNew(seen, fleet)) {
            return seen.get(SNAPSHOT.read()).exists() && member.healthy(seen)
                    ? Decision.change(
                            "an earlier run did not finish",
                            SNAPSHOT.around(seen, List.of(RaftSnapshot.afterChanges(member))))
                    : Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var away = Repairs.away(cluster.etcdMembers(), fleet);
        if (!away.isEmpty()) {
            return ErrorCodes.refused(
                    fleet,
                    ErrorCode.ETCD_QUORUM,
                    "etcd",
                    "an etcd member has to be added, but " + Repairs.absence(away, fleet),
                    Repairs.wayBack(away, fleet));
        }
        var waiting = cluster.etcdMembers().stream()
                .filter(m -> isNew(fleet.seen(m), fleet))
                .toList();
        var voters = cluster.etcdMembers().stream()
                .filter(m -> !m.equals(host) && !waiting.contains(m))
                .toList();
        var list = membership(voters, fleet);
        var refusal = list.joinRefusal(fleet);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var live = cluster.leaving().stream()
                .filter(m -> EtcdMember.isLive(m, fleet) && list.mayHave(m, cluster))
                .toList();
        var dead = Stream.concat(waiting.stream(), cluster.leaving().stream())
                .filter(m -> !live.contains(m) && list.mayHave(m, cluster))
                .toList();
        if (dead.size() >= voters.size() + live.size()
                && voters.stream().noneMatch(m -> EtcdMember.of(m, fleet).mayServe(fleet.seen(m)))) {
            return ErrorCodes.refused(
                    fleet,
                    ErrorCode.ETCD_QUORUM,
                    "etcd",
                    "an etcd member has to be added, but etcd has no quorum",
                    SurvivingMembers.remedy(fleet));
        }
        var etcdctl = Etcdctl.apart(seen, fleet);
        var ops = new ArrayList<>(List.of(etcdctl.awaitHealthy(voters)));
        dead.forEach(gone -> ops.add(etcdctl.change("remove", gone, voters)));
        var entering = EtcdArguments.of(cluster, host, Lists.concat(voters, live, List.of(host)), true);
        var environment = NeededOps.text(seen, EtcdUnit.ENVIRONMENT, EtcdUnit.environment(entering));
        ops.addAll(environment);
        ops.add(etcdctl.change("add", host, voters));
        if (!environment.isEmpty() || !member.runs(seen)) { // a running one may have its vote by now
            ops.addAll(member.start(seen, entering));
        }
        ops.add(member.awaitAnswer());
        var promotion = List.<Op>of(etcdctl.change("promote", host, voters), member.awaitHealthy());
        var snapshot = RaftSnapshot.ifWanted36(seen, fleet);
        ops.addAll(snapshot.isEmpty() ? promotion : SNAPSHOT.around(seen, Lists.concat(promotion, snapshot)));
        return Decision.change(
                begun
                        ? "an earlier run did not finish"
                        : dead.contains(host)
                                ? "the member at this address has no data any more"
                                : "the host is not a member yet",
                ops);
    }

    /** etcd's member list, from the first of these members that has told it. */
    public static EtcdMembership membership(List<Host> members, Fleet fleet) {
        return members.stream()
                .map(m -> EtcdMember.of(m, fleet).membership(fleet.seen(m)))
                .filter(EtcdMembership::known)
                .findFirst()
                .orElseGet(() -> new EtcdMembership(false, Map.of(), Map.of(), Map.of(), Set.of(), Map.of()));
    }
}
