package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a member that has had data still has it, and whether that data is this cluster's. */
public final class EtcdData {
    /** The text of {@link Notes#ETCD_FORMED} once the data carries the identity. Who replaces the data on purpose empties that file. */
    public static final String MARKED = "The data has the cluster's identity.\n";

    private EtcdData() {}

    /** Inside etcd's own folder, so the file goes wherever the data goes. */
    public static Read.File identity(Cluster cluster) {
        return Read.text(EtcdFolder.path(cluster) + "/kha-identity");
    }

    public static List<Read<?>> reads(Cluster cluster) {
        var reads = new ArrayList<Read<?>>(List.of(
                EtcdFolder.read(cluster),
                identity(cluster),
                ClusterIdentity.FILE,
                Read.text(Notes.ETCD_FORMED),
                Read.file(Notes.ETCD_FORMED),
                SurvivingMembers.CERTIFICATE));
        if (cluster.etcd().isStacked()) {
            reads.add(StackedEtcd.MANIFEST);
        }
        return reads;
    }

    /** Whether the host has a member's data. A regular file in its place is that of {@code EtcdGuarded}. */
    public static boolean exists(Seen seen, Cluster cluster) {
        var member = seen.get(EtcdFolder.read(cluster));
        return member.exists() && !member.isFile();
    }

    /** What is wrong with a member's data; empty if nothing is. */
    public static Optional<Decision.Refused> trouble(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!seen.file(Notes.ETCD_FORMED).exists()
                || cluster.etcd().isStacked() && !seen.get(StackedEtcd.MANIFEST).exists()) {
            return Optional.empty();
        }
        return troubleAtStart(seen, fleet);
    }

    /** The same for a member that is about to start. */
    public static Optional<Decision.Refused> troubleAtStart(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var folder = cluster.etcd().dataDir();
        if (!exists(seen, cluster)) {
            return Optional.of(missing(seen, fleet));
        }
        if (lacksIdentity(seen, cluster)) {
            return Optional.of(Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the etcd data in " + folder
                            + " lacks the cluster's identity, so it is not the data that the member had, and may be empty",
                    Remedies.of("if etcd has a separate disk for that directory, mount it and restart the host")
                            .orAfter(
                                    ". ",
                                    "If you put this data there yourself, run ",
                                    Remedies.command(
                                            seen.host(),
                                            "cp " + ClusterIdentity.FILE.path() + " "
                                                    + Words.quote(List.of(
                                                            identity(cluster).path()))))
                            .orAfter(". ", "If the data is lost, ", afterLoss(seen, fleet))));
        }
        return foreign(seen, cluster);
    }

    public static Decision.Refused missing(Seen seen, Fleet fleet) {
        var folder = fleet.cluster().etcd().dataDir();
        return Reported.refused(
                fleet,
                seen.host().name(),
                "the host has no etcd data in " + folder
                        + ", although it had data before, so its member does not start",
                Remedies.of(
                                "if etcd has a separate disk for that directory, mount it. The member then starts by itself. Check too that the definition has the right dataDir")
                        .orAfter(". ", "If the data is lost, ", afterLoss(seen, fleet)));
    }

    /** Refuses the data of another cluster, as on a disk that was attached to the wrong host. */
    public static Optional<Decision.Refused> foreign(Seen seen, Cluster cluster) {
        var data = ClusterIdentity.of(seen.text(identity(cluster).path()), Stream.empty());
        return seen.text(Notes.ETCD_FORMED).equals(MARKED)
                        && data.differsFrom(ClusterIdentity.of(seen.text(ClusterIdentity.FILE.path()), Stream.empty()))
                ? Optional.of(
                        new Decision.Refused(
                                Diagnostic.error(
                                        seen.host().name(),
                                        "the etcd data in " + cluster.etcd().dataDir() + " belongs to another cluster ("
                                                + data + ")",
                                        "unmount that disk. Mount this cluster's own disk in its place if there is one, and restart the host")))
                : Optional.empty();
    }

    /** Advises to delete anything only where enough other members have shown that they have the data. */
    private static Remedies afterLoss(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var others = cluster.etcdMembers().stream()
                .filter(host ->
                        !host.equals(seen.host()) && (!fleet.answers(host) || isWhole(fleet.seen(host), cluster)))
                .toList();
        if (others.isEmpty()) {
            return Remedies.of(
                            "restore a backup with ",
                            Remedy.RESTORE,
                            ". ",
                            Remedy.SNAPSHOTS.mention(),
                            " lists the snapshots on the masters")
                    .orAfter(
                            ". ",
                            "Without a backup or snapshot, you can only build a new cluster, after ",
                            Remedy.RESET);
        }
        return EtcdMember.healthyAmong(others, fleet).size()
                        > cluster.etcdMembers().size() / 2
                ? Remedies.of(
                        "the other members have a copy: ",
                        new EtcdInstructions(EtcdMember.of(seen.host(), fleet)).replacement())
                : Remedies.of("etcd has no quorum: ", SurvivingMembers.remedy(fleet));
    }

    static boolean isWhole(Seen seen, Cluster cluster) {
        return exists(seen, cluster)
                && !lacksIdentity(seen, cluster)
                && foreign(seen, cluster).isEmpty();
    }

    private static boolean lacksIdentity(Seen seen, Cluster cluster) {
        return seen.text(Notes.ETCD_FORMED).equals(MARKED)
                && !seen.get(identity(cluster)).exists();
    }
}
