package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.restore.Restore.Stage;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How far the last restore has come, by the files on the members that answer. Undoing a restore counts as a restore here. */
public record RestoreProgress(Fleet fleet) {
    /** On members from the first stop to the end of a restore. Empty until all have swapped; then a line of its own, and the backup's nodes. */
    static final Read.File BEGUN = Read.text(Notes.RESTORE_BEGUN);

    public static final List<Read<?>> READS = List.of(BEGUN, Restore.NOTE, Read.file(Notes.ETCD_FORMED));

    List<Seen> members() {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .map(fleet::seen)
                .toList();
    }

    /** The id of the last restore that any member has begun. */
    Optional<String> latest() {
        return members().stream()
                .flatMap(seen -> Restore.ids(seen.text(Restore.NOTE.path())))
                .max(Comparator.comparingLong(Restore::second));
    }

    /** The stage that a host has reached in a restore. */
    static Optional<Stage> stage(String id, Seen seen) {
        return Stream.of(Stage.values())
                .filter(stage -> seen.text(Restore.NOTE.path()).equals(stage.note(id)))
                .findFirst();
    }

    static boolean reached(String id, Stage stage, Seen seen) {
        return stage(id, seen).filter(own -> own.compareTo(stage) >= 0).isPresent();
    }

    /** The id of the last restore, unless all members that took part have ended it. */
    Optional<String> unfinished() {
        return latest().filter(id -> members().stream()
                .anyMatch(seen -> seen.get(BEGUN).exists()
                        || stage(id, seen).filter(own -> own != Stage.DONE).isPresent()));
    }

    /** Whether all members have swapped. From then on the API may have served, so the data is never swapped again. */
    boolean isCommitted(String id) {
        return members().stream().anyMatch(seen -> reached(id, Stage.COMMITTED, seen))
                || members().size() == fleet.cluster().etcdMembers().size()
                        && members().stream().allMatch(seen -> reached(id, Stage.SWAPPED, seen));
    }

    /** The id of a restore that only has to be finished. */
    Optional<String> committed() {
        return unfinished().filter(this::isCommitted);
    }

    /** Whether a restore has stopped the cluster, and not all members have swapped. The restore may have been followed by another. */
    boolean isStopped() {
        return members().stream().anyMatch(seen -> seen.get(BEGUN).exists())
                && members().stream().allMatch(seen -> seen.text(BEGUN.path()).isEmpty());
    }

    /** The text of {@link #BEGUN} once all members have swapped. */
    static String committing(String snapshot, List<String> nodes) {
        return "swapped " + snapshot + "\n"
                + nodes.stream().map(name -> name + "\n").collect(Collectors.joining());
    }

    /** Whether the members have swapped to the snapshot with this digest. */
    boolean hasSnapshot(String digest) {
        return members().stream().anyMatch(seen -> seen.text(BEGUN.path()).startsWith(committing(digest, List.of())));
    }

    /** The nodes of the backup that the members have swapped to. */
    List<String> nodes() {
        return members().stream()
                .flatMap(seen -> seen.text(BEGUN.path()).lines().skip(1))
                .distinct()
                .toList();
    }

    /** Whether any member has got a backup's data. A swap may have been cut off before its note, or be that of an earlier restore. */
    boolean hasSwapped() {
        var noted = latest().filter(id -> Restore.Kind.of(id) != Restore.Kind.GIVE_UP);
        if (noted.isPresent()
                && (isCommitted(noted.get())
                        || fleet.answering(Restore.members(fleet)).stream()
                                .map(fleet::seen)
                                .anyMatch(seen -> reached(noted.get(), Stage.SWAPPED, seen)
                                        || reached(noted.get(), Stage.STOPPED, seen)
                                                && has(seen, "restored")
                                                && !has(seen, "restored/member")))) {
            return true;
        }
        return (isStopped() || latest().isEmpty())
                && FormerCluster.of(fleet)
                        .filter(former -> members().stream()
                                .anyMatch(seen -> former.isIn(Names.BEFORE_RESTORE, seen, fleet)
                                        || has(seen, "member") && !former.isIn("member", seen, fleet)))
                        .isPresent();
    }

    /** Whether the data from before a restore still lies beside a member's own. */
    boolean hasFormerAside() {
        return FormerCluster.of(fleet)
                .filter(former -> members().stream().anyMatch(seen -> former.isIn(Names.BEFORE_RESTORE, seen, fleet)))
                .isPresent();
    }

    /** Whether a member has a file or folder in etcd's folder. */
    boolean has(Seen seen, String name) {
        return name.equals("member")
                ? EtcdData.exists(seen, fleet.cluster())
                : seen.file(fleet.cluster().etcd().dataDir() + "/" + name).exists();
    }

    /** The members that have made data for the last restore, and now have nothing in etcd's folder. */
    List<Host> withoutDisk() {
        // While an undo has begun only on others, a member's note still names the restore before it.
        var restore = latest().filter(id -> Restore.Kind.of(id) == Restore.Kind.RESTORE);
        return fleet.answering(Restore.members(fleet)).stream()
                .map(fleet::seen)
                .filter(seen -> Restore.ids(restore.orElse(seen.text(Restore.NOTE.path())))
                        .anyMatch(id -> reached(id, Stage.PREPARED, seen)))
                .filter(seen ->
                        Stream.of("member", "restored", Names.BEFORE_RESTORE).noneMatch(name -> has(seen, name)))
                .map(Seen::host)
                .toList();
    }

    /** Refuses to go on without the disks of members, which may have the only copy of the cluster's data. */
    Optional<Decision> diskRefusal() {
        var hosts = withoutDisk();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        "etcd",
                        "a restore has put data into " + fleet.cluster().etcd().dataDir() + " on " + hosts
                                + ", but the directory is empty now",
                        Remedies.of(Remedies.manual("mount etcd's disk there, and "), Remedy.RETRY)
                                .or(
                                        "if the disk is lost for good, ",
                                        Restore.noteRemoved(hosts),
                                        " on these hosts first")));
    }
}
