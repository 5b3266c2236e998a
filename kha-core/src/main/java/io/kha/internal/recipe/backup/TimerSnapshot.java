package io.kha.internal.recipe.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Fleet;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A snapshot of a member's timer. It has no keys, so it becomes a backup with those of a master, if they are the keys of its time. */
public record TimerSnapshot(SnapshotName name, Host member) {
    private Read.File file(String file) {
        return Read.text(name.path() + "/" + file);
    }

    /** What {@link #contents} needs of the member and of each master. */
    public List<Read<?>> reads(Host host, Cluster cluster) {
        var reads = new ArrayList<>(Ownership.READS);
        if (cluster.masters().contains(host)) {
            reads.addAll(BackupContents.reads(cluster));
        }
        if (host.equals(member)) {
            reads.addAll(List.of(file("identity"), file("rotations"), file("status"), TimerFiles.ROTATIONS));
        }
        return reads;
    }

    /** What a backup of this snapshot holds, given the snapshot's {@code backup.json}. */
    public BackupContents contents(JsonNode about, Fleet fleet) {
        var seen = fleet.seen(member);
        if (BackupContents.masters(fleet).isEmpty()) {
            throw refused(
                    "it has no keys, and no master that answers has the cluster's: bring one back, or restore a backup");
        }
        var master = BackupContents.source(fleet);
        var own = ClusterIdentity.of(seen.text(file("identity").path()), Stream.empty());
        var masters = ClusterIdentity.of(master);
        if (own.id().isEmpty() || !own.id().equals(masters.id())) {
            throw refused("it is of another cluster (" + own + ") than " + master.host() + " (" + masters
                    + "): take a snapshot of this cluster");
        }
        if (!seen.text(file("rotations").path()).equals(seen.text(TimerFiles.ROTATIONS.path()))) {
            throw refused(
                    "it has no keys, and a rotation has replaced those of its time: take a later snapshot, or the one that kha kept"
                            + " with the keys before that rotation; " + Remedy.SNAPSHOTS.in(fleet) + " lists them");
        }
        var keys = BackupContents.of(master, fleet).keys();
        var status = EtcdStatus.of(new CommandAnswer(0, seen.text(file("status").path()), ""));
        return SavedEtcd.withState(
                BackupContents.from(about, name.taken(), keys).with(own), status);
    }

    private KhaException refused(String why) {
        return new KhaException("the snapshot " + name + " on " + member + " cannot be used, because " + why);
    }
}
