package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.model.RootCauses;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** Refuses a plan that would wait in vain for a quorum, because half of etcd's members or more are lost. It comes before the steps that start members. */
public final class EtcdQuorum extends NamedStep implements MaintenanceStep, Reviewer {
    public EtcdQuorum() {
        super(StepId.ETCD_QUORUM, "enough etcd members are left for a quorum");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return List.of(
                EtcdFolder.read(scope.cluster()),
                Read.file(Notes.ETCD_FORMED),
                member.healthRead(),
                member.membersRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        StartFault.investigate(seen.host(), fleet);
        var silent = Repairs.away(cluster.etcdMembers(), fleet);
        if (silent.isEmpty() && cluster.leaving().isEmpty()) {
            return Decision.satisfied();
        }
        var survivors = SurvivingMembers.of(fleet);
        // With kubeadm, kubeadm/init refuses a first build that has lost most members before any was marked.
        boolean stuck = cluster.binaries().isPresent()
                && 2 * silent.size() > cluster.etcdMembers().size();
        if (survivors.indexOf(seen.host()) != 0
                || !(seen.file(Notes.ETCD_FORMED).exists() || ControlPlane.hasJoinedMember(fleet) || stuck)
                || survivors.stream()
                        .anyMatch(host -> EtcdMember.of(host, fleet).mayServe(fleet.seen(host)))) {
            return Decision.satisfied();
        }
        var leaving = cluster.leaving().stream()
                .filter(host -> isMember(host, seen, fleet))
                .toList();
        var whole = leaving.stream()
                .filter(host -> Ownership.isOurs(host, fleet) && EtcdData.exists(fleet.seen(host), cluster))
                .toList();
        var lost = Stream.concat(silent.stream(), leaving.stream().filter(host -> !whole.contains(host)))
                .toList();
        return lost.size() < survivors.size() + whole.size()
                ? Decision.satisfied()
                : Reported.refused(
                        fleet,
                        "etcd",
                        SurvivingMembers.readFirst(fleet).isPresent()
                                ? Diagnostics.of("no etcd member that kha could read has a quorum")
                                : Diagnostics.of("etcd has no quorum, so the API is down")
                                        .withDetail(": ", "the members " + lost + " do not answer or have no data")
                                        .withDetail(". ", "Without a quorum, no member can be removed or added"),
                        SurvivingMembers.recovery(fleet));
    }

    /** Names what keeps members from running, unless an apply cures it. */
    @Override
    public Review review() {
        return new Review(
                Topic.ROOT_CAUSE,
                plan -> StartFault.ofMembers(plan.fleet()).entrySet().stream()
                        .filter(it -> it.getKey().cure() != StartFault.Cure.APPLY)
                        .filter(it -> it.getKey().cure() != StartFault.Cure.DISK_REPAIR)
                        .map(it -> Reported.warning(
                                plan.fleet(),
                                RootCauses.IN_PLAN,
                                String.join(", ", it.getValue()) + ": "
                                        + it.getKey().what(),
                                Remedies.of(
                                        "unless this plan repairs it, ",
                                        it.getKey().byHand(it.getValue()))))
                        .toList());
    }

    /** From 3.5 on, etcd tells its members only with a quorum. Then the files of those who use them tell. */
    private static boolean isMember(Host leaving, Seen survivor, Fleet fleet) {
        var cluster = fleet.cluster();
        var member = EtcdMember.of(survivor.host(), fleet);
        var list = member.membership(survivor);
        if (list.known()) {
            return list.mayHave(leaving, cluster);
        }
        var peer = EtcdMembership.peer(leaving, cluster);
        if (cluster.etcd().isStacked()) {
            return survivor.text(StackedEtcd.MANIFEST.path()).contains(peer);
        }
        // The first members may have left long ago, so they only count as the reason why a member that runs has no
        // quorum.
        return member.runs(survivor) && survivor.text(EtcdUnit.ENVIRONMENT).contains(peer)
                || fleet.answering(cluster.masters()).stream()
                        .anyMatch(master -> new RunningSettings(fleet.seen(master), cluster)
                                .apiserver()
                                .contains(Etcdctl.url(leaving.address(), cluster)));
    }
}
