package io.kha.internal.recipe.removal;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.List;

/** Reports leaving hosts that have etcd's data but are no members any more, such as lost masters that boot after a restore. */
public final class FormerMembersCheck extends NamedCheck {
    public FormerMembersCheck() {
        super("etcd/former-members", cluster -> cluster.etcdMembers().isEmpty() ? List.of() : cluster.leaving());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var health = EtcdMember.of(scope).healthRead();
        return Lists.concat(Ownership.READS, List.of(EtcdFolder.read(scope.cluster()), health));
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        return hosts(fleet.cluster()).stream()
                .filter(host -> Ownership.isOurs(host, fleet) && EtcdData.exists(fleet.seen(host), fleet.cluster()))
                .filter(host -> isUnlisted(host, fleet))
                .map(host -> finding(host, fleet))
                .toList();
    }

    private static boolean isUnlisted(Host host, Fleet fleet) {
        return EtcdMember.healthyMemberships(fleet).anyMatch(list -> !list.mayHave(host, fleet.cluster()));
    }

    private Diagnostic finding(Host host, Fleet fleet) {
        var remedy = Remedy.KEEP_OFF
                .on(host)
                .as("power the host off")
                .or("or, to wipe the host and its etcd data, ", Remedy.APPLY.run());
        return EtcdMember.of(host, fleet).healthy(fleet.seen(host))
                ? error(fleet, host.name(), "the leaving host runs a second etcd cluster (split brain)", remedy)
                : warning(fleet, host.name(), "the leaving host is up, with the data of a former etcd member", remedy);
    }
}
