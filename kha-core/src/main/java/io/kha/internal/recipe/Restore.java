package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Plan;
import io.kha.internal.render.EtcdArguments;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One restore of a backup. Each host notes its id and how far it has come, so an interrupted restore goes on, and a finished one is not
 * done twice.
 *
 * @param id what the restored data depends on, and the second in which the restore was first planned
 * @param snapshot compressed by gzip
 * @param bytes the snapshot's own size
 */
public record Restore(String id, BackupContents contents, Content.Local snapshot, long bytes) {
    /** The file with a host's note. */
    public static final Read.File NOTE = Read.text("/var/lib/kha/restore");

    private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{12})-(\\d{1,12})\\b");

    enum Stage {
        PREPARED,
        STOPPED,
        SWAPPED,
        SERVING,
        DONE
    }

    /** A new restore, or the one of this snapshot and these members that was interrupted. */
    public static Restore of(BackupContents contents, Content.Local snapshot, long bytes, Fleet fleet) {
        var cluster = fleet.cluster();
        var members = EtcdArguments.of(cluster, cluster.etcdMembers().get(0), cluster.etcdMembers(), false)
                .members();
        var prefix = Digests.sha256((snapshot.sha256() + members).getBytes(StandardCharsets.UTF_8))
                        .substring(0, 12) + "-";
        var begun = fleet.answering(cluster.etcdMembers()).stream()
                .map(host -> fleet.seen(host).text(NOTE.path()))
                .filter(note -> note.startsWith(prefix) && !note.contains(Stage.DONE.name()))
                .flatMap(note -> ID.matcher(note).results())
                .map(MatchResult::group)
                .max(Comparator.naturalOrder());
        // Later than every other, whatever the controllers' clocks say.
        long second = fleet.answering(cluster.etcdMembers()).stream()
                .mapToLong(host -> second(fleet.seen(host).text(NOTE.path())) + 1)
                .reduce(fleet.now().getEpochSecond(), Math::max);
        return begun.map(id -> new Restore(id, contents, snapshot, bytes))
                .filter(restore -> !restore.isVoid(fleet))
                // The prepared data of a stacked etcd names the masters that had a member then.
                .filter(restore -> !cluster.etcd().isStacked()
                        || fleet.answering(cluster.masters()).stream()
                                .anyMatch(master -> restore.reached(Stage.SWAPPED, fleet.seen(master))))
                .orElseGet(() -> new Restore(prefix + second, contents, snapshot, bytes));
    }

    /** What {@link #of} needs of members. */
    public static List<Read<?>> reads(Cluster cluster) {
        return Stream.concat(Stream.of(NOTE, data(cluster)), StackedRestore.reads().stream())
                .toList();
    }

    /** The hosts that get the backup's data. */
    static List<Host> members(Fleet fleet) {
        return fleet.cluster().etcd().isStacked()
                ? StackedRestore.members(fleet)
                : fleet.cluster().etcdMembers();
    }

    private static Read.File data(Cluster cluster) {
        return Read.file(cluster.etcd().dataDir() + "/member");
    }

    /** Whether a later restore has begun, or a member has lost its part while others may have gone on from the snapshot. */
    boolean isVoid(Fleet fleet) {
        var members = fleet.answering(fleet.cluster().etcdMembers()).stream()
                .map(fleet::seen)
                .toList();
        return members.stream().anyMatch(seen -> second(seen.text(NOTE.path())) > second(id))
                || members.stream().anyMatch(seen -> reached(Stage.SWAPPED, seen))
                        && members.stream()
                                .anyMatch(seen -> !reached(Stage.STOPPED, seen)
                                        || reached(Stage.SWAPPED, seen)
                                                && members(fleet).contains(seen.host())
                                                && !seen.get(data(fleet.cluster()))
                                                        .exists());
    }

    private static long second(String note) {
        return ID.matcher(note)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(2)))
                .findFirst()
                .orElse(0);
    }

    /** This restore under the id that a plan has; empty if the plan is for another backup. */
    public Optional<Restore> asIn(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.id().equals(RestoreRecipe.DONE))
                .flatMap(step -> ID.matcher(step.reason()).results())
                .filter(found -> id.startsWith(found.group(1)))
                .findFirst()
                .map(found -> new Restore(found.group(), contents, snapshot, bytes));
    }

    /** More revisions than a cluster can have used since the backup, earlier restores included. */
    long bump() {
        return 1_000_000_000L
                + 100_000 * Math.max(0, second(id) - contents.taken().getEpochSecond());
    }

    private String note(Stage stage) {
        return id + " " + stage + "\n";
    }

    boolean reached(Stage stage, Seen seen) {
        return Stream.of(Stage.values()).skip(stage.ordinal()).map(this::note).anyMatch(seen.text(NOTE.path())::equals);
    }

    /** The work of a stage with its note; nothing if the host has come so far. */
    Decision upTo(Stage stage, Seen seen, Supplier<List<Op>> work) {
        if (reached(stage, seen)) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(work.get());
        ops.addAll(NeededOps.text(seen, NOTE.path(), note(stage)));
        return Decision.change(
                "restore " + id + " of the backup of " + contents.taken().truncatedTo(ChronoUnit.SECONDS), ops);
    }
}
