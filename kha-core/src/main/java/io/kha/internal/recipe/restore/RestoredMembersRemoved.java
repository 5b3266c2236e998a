package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** {@code DeadMembersRemoved} for a stacked etcd that is still stopped when the plan is made, and so cannot tell its members. */
record RestoredMembersRemoved(Step ordinary) implements MaintenanceStep {
    @Override
    public String id() {
        return ordinary.id();
    }

    @Override
    public String title() {
        return ordinary.title();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return ordinary.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var decision = ordinary.decide(seen, fleet);
        if (!(decision instanceof Decision.Blocked)
                || EtcdMember.of(seen.host(), fleet).membership(seen).known()) {
            return decision;
        }
        var progress = new RestoreProgress(fleet);
        var voters = Apiservers.existing(fleet).stream()
                .filter(master -> progress.has(fleet.seen(master), "member"))
                .toList();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var dead = Stream.concat(
                        progress.members().stream()
                                .filter(master -> !progress.has(master, "member")
                                        && !master.get(StackedEtcd.MANIFEST).exists())
                                .map(Seen::host),
                        cluster.leaving().stream().filter(host -> !fleet.answers(host)))
                .toList();
        return Decision.of(
                "etcd may have dead members of " + dead,
                dead.stream()
                        .flatMap(
                                host -> Stream.of(etcdctl.awaitHealthy(voters), etcdctl.change("remove", host, voters)))
                        .toList());
    }
}
