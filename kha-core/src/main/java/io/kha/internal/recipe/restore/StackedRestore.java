package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.kubeadm.KubeadmRun;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** What differs in the restore of a stacked etcd, where only kubeadm makes members. */
final class StackedRestore {
    private StackedRestore() {}

    static List<Read<?>> reads() {
        return Lists.with(KubeadmRun.INIT.reads(), StackedEtcd.MANIFEST);
    }

    /** The masters that get the backup's data: those with etcd's static pod, else the first. The others join afterwards. */
    static List<Host> members(Fleet fleet) {
        var members = fleet.answering(fleet.cluster().masters()).stream()
                .filter(master -> hasMember(fleet.seen(master), fleet))
                .toList();
        return members.isEmpty() ? ControlPlane.firstMaster(fleet).stream().toList() : members;
    }

    /** A master that has lost only the manifest gets it back, and must not start with other data than its peers. */
    private static boolean hasMember(Seen seen, Fleet fleet) {
        return seen.get(StackedEtcd.MANIFEST).exists()
                || (Roles.isMaster(seen) && new RestoreProgress(fleet).has(seen, "member"));
    }
}
