package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.Loss;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What is lost on a host's own disk by a reset. */
public final class ResetLosses {
    private static final Read.File SNAPSHOTS = Read.file(Notes.SNAPSHOTS);

    /** Without one of these, a reset takes etcd's folder for somebody else's and leaves it. */
    private static final List<Read.File> MEMBER =
            List.of(Read.file(Notes.ETCD_FORMED), Read.file("/etc/kubernetes/pki/etcd/peer.crt"));

    private ResetLosses() {}

    /** The reads for {@link #wiped}. */
    static List<Read<?>> reads(Cluster cluster) {
        return Lists.with(MEMBER, EtcdFolder.read(cluster), SNAPSHOTS, TimerFiles.FOLDERS, Read.file(Notes.REBUILT));
    }

    static List<Loss> wiped(String step, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var including = new ArrayList<String>();
        if (seen.get(EtcdFolder.read(cluster)).exists()
                && MEMBER.stream().anyMatch(file -> seen.get(file).exists())) {
            including.add("etcd's data in " + cluster.etcd().dataDir());
        }
        if (seen.get(SNAPSHOTS).exists()) {
            including.add("the snapshots in " + SNAPSHOTS.path());
        }
        if (seen.file(Notes.REBUILT).exists()) {
            including.add("the data and keys that restores kept in " + Notes.REBUILT);
        }
        TimerFiles.folders(seen).stream()
                .filter(folder -> !folder.startsWith(Notes.SNAPSHOTS + "/"))
                .forEach(folder -> including.add("the snapshots in " + folder));
        var files = DefinedFiles.deleted(seen, fleet, Map.of());
        if (!files.isEmpty()) {
            including.add("the definition's " + String.join(", ", files));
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
}
