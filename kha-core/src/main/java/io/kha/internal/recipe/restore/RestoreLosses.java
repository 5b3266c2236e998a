package io.kha.internal.recipe.restore;

import io.kha.Loss;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** What a restore takes from a member's disk. */
final class RestoreLosses {
    private RestoreLosses() {}

    /** A member may have data although its folder is empty: in open files, or on a disk that is not mounted. */
    private static boolean hasData(Restore restore, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        // Once all is stopped, the note may be that of a swap that has failed on a bare host.
        var noted = seen.file(Notes.ETCD_FORMED).exists() && !restore.reached(Restore.Stage.STOPPED, seen);
        return seen.get(EtcdFolder.read(cluster)).exists()
                || noted
                || (cluster.etcd().isStacked()
                        ? seen.get(StackedEtcd.MANIFEST).exists()
                                && seen.unit(Names.KUBELET).isActive()
                        : EtcdMember.of(seen.host(), fleet).runs(seen));
    }

    /** The loss of a member whose data a restore replaces; none on a bare host. */
    static List<Loss> of(String step, Restore restore, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Restore.members(fleet).contains(seen.host()) || !hasData(restore, seen, fleet)) {
            return List.of();
        }
        var host = seen.host().name();
        if (restore.kind() != Restore.Kind.RESTORE) {
            var stays = restore.kind() == Restore.Kind.GIVE_UP
                    || FormerCluster.of(fleet)
                            .filter(former -> former.isIn("member", seen, fleet))
                            .isPresent();
            return stays
                    ? List.of()
                    : List.of(
                            Loss.of(
                                    Loss.ETCD_DATA,
                                    host,
                                    host,
                                    step,
                                    "etcd's data is replaced by the data from before the last restore, and every change since that restore is lost"));
        }
        // A run that ended between the swap and its note has left the backup's own data there.
        if (restore.reached(Restore.Stage.PREPARED, seen)
                && !seen.file(cluster.etcd().dataDir() + "/" + Names.RESTORED + "/member")
                        .exists()) {
            return List.of();
        }
        return List.of(Loss.of(
                Loss.ETCD_DATA,
                host,
                host,
                step,
                "etcd's data is replaced by the backup of "
                        + restore.contents().taken().truncatedTo(ChronoUnit.SECONDS)
                        + ", and every change since then is lost"
                        + (new RestoreProgress(fleet).has(seen, Names.BEFORE_RESTORE)
                                ? ". The data from before the last restore, in " + Names.BEFORE_RESTORE
                                        + ", may be lost too"
                                : "")));
    }
}
