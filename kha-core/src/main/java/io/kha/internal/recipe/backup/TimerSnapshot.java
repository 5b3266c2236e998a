package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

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
            reads.add(SnapshotName.LIST);
        }
        if (host.equals(member)) {
            reads.addAll(List.of(file("identity"), file("rotations"), file("status"), TimerFiles.ROTATIONS));
        }
        return reads;
    }

    /** The snapshot that a master kept before the next rotation, which has the keys of this one's time; empty if it may be gone. */
    public Optional<Map.Entry<Host, SnapshotName>> keeper(Fleet fleet) {
        var seen = fleet.seen(member);
        var since = seen.text(TimerFiles.ROTATIONS.path())
                .lines()
                .skip(seen.text(file("rotations").path()).lines().count())
                .map(line -> line.split(" ", -1)[0])
                .toList();
        var kept = new Ownership(fleet)
                .masters().stream()
                        .flatMap(master ->
                                SnapshotName.on(fleet.seen(master)).stream().map(each -> Map.entry(master, each)))
                        .filter(each -> each.getValue().kind().equals(StepId.SNAPSHOT_ROTATION.withoutGroup())
                                && !each.getValue().taken().isBefore(name.taken()))
                        .sorted(Comparator.comparing(each -> each.getValue().taken()))
                        .toList();
        long rotations = Collections.frequency(since, TimerFiles.ROTATED)
                + RotationNote.of(fleet).stream().count();
        return rotations > 0
                        && since.stream().limit(1).allMatch(TimerFiles.ROTATED::equals)
                        && kept.stream()
                                        .map(each -> each.getValue().operation())
                                        .distinct()
                                        .count()
                                >= rotations
                ? Optional.of(kept.getFirst())
                : Optional.empty();
    }

    /** What a backup of this snapshot holds, given the snapshot's {@code backup.json}, and the keys of its {@link #keeper} if it has one. */
    public BackupContents contents(JsonNode about, Map<String, Secret> kept, Fleet fleet) {
        var seen = fleet.seen(member);
        // Masters that an interrupted restore has wiped have only their keys.
        var master = !BackupContents.masters(fleet).isEmpty()
                ? BackupContents.source(fleet)
                : new Ownership(fleet)
                        .masters().stream()
                                .map(fleet::seen)
                                .findFirst()
                                .orElseThrow(
                                        () -> refused(
                                                "it contains no keys, and no reachable master has the cluster's keys: bring a master back, or restore a backup"));
        var own = ClusterIdentity.of(seen.text(file("identity").path()), Stream.empty());
        var masters = ClusterIdentity.of(master);
        if (own.id().isEmpty() || !own.id().equals(masters.id())) {
            throw refused("it belongs to another cluster (" + own + ") than " + master.host() + " (" + masters
                    + "): choose a snapshot of this cluster");
        }
        if (kept.isEmpty() && !seen.text(file("rotations").path()).equals(seen.text(TimerFiles.ROTATIONS.path()))) {
            throw Remedies.of("choose a later snapshot, or the one that kha saved with the keys before that rotation. ")
                    .and(Remedy.SNAPSHOTS, Remedies.manual(" lists the snapshots"))
                    .exception(
                            ErrorCode.BACKUP_PROBLEM,
                            fleet.cluster().wording(),
                            unusable(
                                    "it contains no copy of the cluster's cryptographic keys, and the keys that it needs have since been rotated"));
        }
        var keys = !kept.isEmpty() ? kept : BackupContents.of(master, fleet).keys();
        var status = EtcdStatus.of(new CommandAnswer(0, seen.text(file("status").path()), ""));
        return SavedEtcd.withState(
                BackupContents.from(about, name.taken(), keys).with(own).builtLike(fleet.cluster()), status);
    }

    private KhaException refused(String why) {
        return ErrorCode.BACKUP_PROBLEM.exception(unusable(why));
    }

    private String unusable(String why) {
        return "the snapshot " + name + " on " + member + " cannot be used, because " + why;
    }
}
