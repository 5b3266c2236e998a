package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes dead members from a stacked etcd, because kubeadm neither joins nor upgrades a master beside them: leaving hosts whose member does not serve,
 * and the former selves of masters that were installed anew or whose join failed. The first member that stays does it.
 */
public final class DeadMembersRemoved extends NamedStep implements MaintenanceStep {
    private static final Read.Run JOIN = new Read.Run(Names.JOIN_RUN);

    public DeadMembersRemoved() {
        super(StepId.STACKED_DEAD_MEMBERS, "etcd has no dead members");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return List.of(member.membersRead(), Read.file(member.data()), JOIN, StackedEtcd.MANIFEST);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var member = EtcdMember.of(seen.host(), fleet);
        var voters = Apiservers.existing(fleet).stream()
                .filter(m -> fleet.seen(m).file(member.data()).exists())
                .toList();
        if (voters.indexOf(seen.host()) != 0) {
            return Decision.satisfied();
        }

        var bare = fleet.answering(cluster.masters()).stream()
                .filter(m -> isBare(fleet.seen(m), member.data()))
                .toList();
        var gone = Stream.concat(
                        bare.stream(), cluster.leaving().stream().filter(host -> !EtcdMember.isLive(host, fleet)))
                .toList();
        if (gone.isEmpty()) {
            return Decision.satisfied();
        }
        var list = member.membership(seen);
        if (!list.known()) {
            return Decision.refused(
                    seen.host().name(),
                    "hosts are to join or leave, but etcd does not return its member list",
                    SurvivingMembers.remedy(fleet));
        }
        var refusal = list.joinRefusal(cluster);
        if (!bare.isEmpty() && refusal.isPresent()) {
            return refusal.get();
        }
        var dead = gone.stream().filter(host -> list.mayHave(host, cluster)).toList();

        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        return Decision.of(
                "the members of " + dead + " are dead",
                dead.stream()
                        .flatMap(
                                host -> Stream.of(etcdctl.awaitHealthy(voters), etcdctl.change("remove", host, voters)))
                        .toList());
    }

    private static boolean isBare(Seen master, String data) {
        return !master.file(data).exists()
                && !master.get(StackedEtcd.MANIFEST).exists()
                && master.get(JOIN).status() != RunState.Status.RUNNING;
    }
}
