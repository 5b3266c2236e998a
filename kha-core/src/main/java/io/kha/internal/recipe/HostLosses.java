package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Loss;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What is lost on a host's own disk by a reset or a restore. */
final class HostLosses {
    private static final Read.File SNAPSHOTS = Read.file(SnapshotName.FOLDER);

    /** Without one of these, a reset takes etcd's folder for somebody else's and leaves it. */
    private static final List<Read.File> MEMBER =
            List.of(Read.file(EtcdFormed.MARK), Read.file("/etc/kubernetes/pki/etcd/peer.crt"));

    private HostLosses() {}

    private static Read.File data(Cluster cluster) {
        return Read.file(cluster.etcd().dataDir() + "/member");
    }

    /** The reads for {@link #wiped}. */
    static List<Read<?>> reads(Cluster cluster) {
        return Stream.<Read<?>>concat(MEMBER.stream(), Stream.of(data(cluster), SNAPSHOTS))
                .toList();
    }

    static List<Loss> wiped(String step, Seen seen, Cluster cluster) {
        var including = new ArrayList<String>();
        if (seen.get(data(cluster)).exists()
                && MEMBER.stream().anyMatch(file -> seen.get(file).exists())) {
            including.add("etcd's data in " + cluster.etcd().dataDir());
        }
        if (seen.get(SNAPSHOTS).exists()) {
            including.add("the snapshots in " + SNAPSHOTS.path());
        }
        var host = seen.host().name();
        return List.of(Loss.of(
                Loss.HOST,
                host,
                host,
                step,
                "the host is wiped: the cluster's keys, files and pods on it are deleted"
                        + (including.isEmpty() ? "" : ", including " + String.join(" and ", including))));
    }

    /** A member may have data although its folder is empty: in open files, or on a disk that is not mounted. */
    private static boolean hasData(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return seen.get(data(cluster)).exists()
                || seen.file(EtcdFormed.MARK).exists()
                || (cluster.etcd().isStacked()
                        ? seen.get(StackedEtcd.MANIFEST).exists()
                                && seen.unit(KubeletRuns.UNIT).isActive()
                        : new EtcdMember(cluster, seen.host(), fleet.inventory()).runs(seen));
    }

    /** The loss of a member whose data a restore replaces; none on a bare host. */
    static List<Loss> restored(String step, Restore restore, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Restore.members(fleet).contains(seen.host()) || !hasData(seen, fleet)) {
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
                && !seen.file(cluster.etcd().dataDir() + "/restored/member").exists()) {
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
                        + (new RestoreProgress(fleet).has(seen, FormerCluster.ASIDE)
                                ? ", as may be the data from before the last restore, in " + FormerCluster.ASIDE
                                : "")));
    }
}
