package io.kha.internal.recipe.restore;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.PlannedStep;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.SavedHistory;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One restore of a backup, or the undoing of one. Each host notes its id and how far it has come, so an interrupted restore goes on, and a
 * finished one is not done twice.
 *
 * @param id what the restored data depends on, and the second in which the restore was first planned
 * @param backup none for undoing, and for an ordinary plan that finishes a restore
 * @param swaps false if all members had the backup's data when the plan was made
 */
public record Restore(String id, Optional<Unpacked> backup, boolean swaps) {
    /** The file with a host's note. */
    public static final Read.File NOTE = Read.text(Notes.RESTORE);

    /** The history that the backup has. */
    public Optional<History> history() {
        return backup.map(it -> SavedHistory.in(it.contents()));
    }

    /** What the backup's cluster was built with. */
    public Optional<BuiltWith> builtWith() {
        return backup.map(it -> it.contents().builtWith());
    }

    /** The names of the backup's nodes that the definition no longer lists. */
    public List<String> droppedNodes(Cluster cluster) {
        var defined = Where.withLeaving(cluster).stream().map(Host::name).toList();
        return ownNodes().stream().filter(name -> !defined.contains(name)).toList();
    }

    /** The backup's nodes that were kha's. Lost masters may have been deleted from the definition before a survivor's backup was made. */
    List<String> ownNodes() {
        var masters = masters(history().orElse(History.NONE)).map(Host::name).toList();
        return backup.stream()
                .map(Unpacked::contents)
                .flatMap(it -> Stream.concat(
                        it.definedNodes().stream(), masters.stream().filter(it.nodes()::contains)))
                .distinct()
                .toList();
    }

    /** The masters of the last definition that was applied. */
    static Stream<Host> masters(History history) {
        return history.applied().stream()
                .flatMap(last -> YamlTrees.ifReadable(last.form().yaml()).stream())
                .flatMap(definition -> Lists.stream(definition.path("masters")))
                .map(host -> host.has("name")
                        ? Host.of(asText(host.path("name")), asText(host.path("address")))
                        : Host.of(asText(host.path("address"), asText(host))));
    }

    /** How to go on without a lost host. The data from before a restore still lists its member, and needs a quorum. */
    public Remedies without(Host host, List<Host> lostMembers, Cluster cluster, boolean quorum) {
        var off = Remedies.of("keep each lost host switched off, and ");
        // A majority that boots forms a second etcd, which kha notices only on hosts that it knows.
        boolean majority = 2 * lostMembers.size() > cluster.etcdMembers().size();
        if (kind() == Kind.RESTORE && swaps && majority && lostMembers.contains(host)) {
            return off.and("move it to ", Remedy.LEAVING.on(host), " (you can add a clean host in its place)");
        }
        if (kind() == Kind.RESTORE || !cluster.etcdMembers().contains(host)) {
            return off.and(Remedy.FORGET.of("it").on(host), " or put a clean host in its place");
        }
        // Once the undo has swapped, a survivor has the data that the user wants.
        var saved = cluster.etcdMembers().stream()
                .filter(member -> !swaps && !lostMembers.contains(member))
                .findFirst()
                .map(member -> Remedies.of("save the surviving data with ", Remedy.BACKUP_FROM.of(member), ", "))
                .orElse(Remedies.NONE);
        return quorum
                ? off.and("move it to ", Remedy.LEAVING.on(host))
                : off.and(saved, Remedy.FORGET.of(lostMembers), " or put clean hosts in their place")
                        .and(", then ", Remedy.RESTORE.run(), ", as too few members are left to undo the restore");
    }

    /** A master that an earlier restore has dropped still has the former data. Only an undo has a use for that. */
    public Optional<Remedies> keptOff(Host host, Fleet fleet) {
        var ended = History.of(fleet).entries().stream()
                .filter(History.Entry::ended)
                .toList();
        int since = (int) ended.stream()
                .takeWhile(
                        it -> masters(new History(List.of(it))).map(Host::name).noneMatch(host.name()::equals))
                .count();
        boolean dropped = since > 0 && since < ended.size() && History.isRestore(ended.get(since - 1));
        return Optional.of(Remedies.of(
                        "masters that an earlier restore has dropped must not come back: ",
                        without(host, List.of(), fleet.cluster(), true)))
                .filter(_ -> dropped && kind() == Kind.RESTORE && !fleet.refuses(host));
    }

    static Remedies noteRemoved(List<Host> members) {
        return Remedies.command(members, "rm " + NOTE.path()).as("remove " + NOTE.path());
    }

    /** The restore that a recipe carries out. */
    public static Optional<Restore> by(Recipe recipe) {
        return recipe.placements().stream()
                .flatMap(it -> Stream.ofNullable(it.step() instanceof RestoreStage stage ? stage.restore() : null))
                .findFirst();
    }

    private static final String SWAPS = "swaps";
    private static final String WITH_BACKUP = "with-backup";
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{12}-\\d{1,12}\\b");

    /**
     * A backup that was read.
     *
     * @param snapshot compressed by gzip
     * @param bytes the snapshot's own size
     */
    record Unpacked(BackupContents contents, Content.Local snapshot, long bytes) {}

    public enum Stage {
        /** Only a note, while the data is made. */
        BEGUN,
        PREPARED,
        STOPPED,
        SWAPPED,
        COMMITTED,
        SERVING,
        RESTARTED,
        DONE;

        String note(String id) {
            return id + " " + this + "\n";
        }
    }

    /** The beginning of an id tells the kind, so notes and saved plans have it. */
    enum Kind {
        RESTORE("", StepId.RESTORE_SWAPPED),
        GIVE_UP("000000000000-", StepId.RESTORE_GIVEN_UP),
        UNDO("000000000001-", StepId.RESTORE_UNDONE);

        private final String prefix;

        /** The step that changes the members' data. */
        final StepId swap;

        Kind(String prefix, StepId swap) {
            this.prefix = prefix;
            this.swap = swap;
        }

        static Kind of(String id) {
            return Stream.of(GIVE_UP, UNDO)
                    .filter(kind -> id.startsWith(kind.prefix))
                    .findFirst()
                    .orElse(RESTORE);
        }
    }

    /** A new restore, or the one of this snapshot that was interrupted. */
    public static Restore of(BackupContents contents, Content.Local snapshot, long bytes, Fleet fleet) {
        var cluster = fleet.cluster();
        var backup = Optional.of(new Unpacked(contents, snapshot, bytes));
        var members = EtcdArguments.of(cluster, cluster.etcdMembers().getFirst(), cluster.etcdMembers(), false)
                .members();
        var prefix = TextDigest.of(snapshot.sha256() + members).substring(0, 12) + "-";
        var progress = new RestoreProgress(fleet);
        return progress.committed()
                .filter(id -> id.startsWith(prefix) || progress.hasSnapshot(snapshot.sha256()))
                .map(id -> new Restore(id, backup, false))
                .or(() -> progress.unfinished()
                        .filter(id -> id.startsWith(prefix))
                        .map(id -> new Restore(id, backup, true))
                        .filter(restore -> !restore.isVoid(fleet))
                        // The prepared data of a stacked etcd names the masters that had a member then.
                        .filter(restore -> !cluster.etcd().isStacked()
                                || progress.members().stream().anyMatch(seen -> restore.reached(Stage.SWAPPED, seen))))
                .orElseGet(() -> new Restore(next(prefix, fleet), backup, true));
    }

    /** The undoing of the last restore, new or interrupted; empty if there was no restore, or it is undone. */
    public static Optional<Restore> undoing(Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        var begun = progress.latest().filter(id -> Kind.of(id) != Kind.RESTORE);
        if (begun.isPresent()) {
            return progress.unfinished().map(id -> new Restore(id, Optional.empty(), !progress.isCommitted(id)));
        }
        if (progress.latest().isEmpty()
                && !progress.hasFormerAside()
                && progress.members().stream()
                        .noneMatch(seen -> seen.get(RestoreProgress.BEGUN).exists())) {
            return Optional.empty();
        }
        var kind = progress.hasSwapped() ? Kind.UNDO : Kind.GIVE_UP;
        return Optional.of(new Restore(next(kind.prefix, fleet), Optional.empty(), true));
    }

    /** The restore that an ordinary plan has to finish, if any. */
    public static Optional<Restore> finishing(Fleet fleet) {
        return new RestoreProgress(fleet).committed().map(id -> new Restore(id, Optional.empty(), false));
    }

    /** Later than every other, whatever the controllers' clocks say. */
    private static String next(String prefix, Fleet fleet) {
        return prefix
                + Math.max(
                        fleet.now().getEpochSecond(),
                        new RestoreProgress(fleet).latest().map(Restore::second).orElse(0L) + 1);
    }

    /** What the factories and {@link RestoreWarnings} need of members. */
    public static List<Read<?>> reads(Cluster cluster) {
        var reads = new ArrayList<>(RestoreProgress.READS);
        reads.addAll(StackedRestore.reads());
        reads.addAll(FormerCluster.reads(cluster));
        reads.add(Read.file(cluster.etcd().dataDir()));
        Stream.of("member", "restored", "restored/member", Names.BEFORE_RESTORE, Names.UNDONE_RESTORE)
                .forEach(name -> reads.add(Read.file(cluster.etcd().dataDir() + "/" + name)));
        return reads;
    }

    /** The hosts that get the backup's data. */
    static List<Host> members(Fleet fleet) {
        return fleet.cluster().etcd().isStacked()
                ? StackedRestore.members(fleet)
                : fleet.cluster().etcdMembers();
    }

    /** What the cluster's history calls this. */
    public String operation() {
        return kind() == Kind.RESTORE ? "restore" : "undo-restore";
    }

    Kind kind() {
        return Kind.of(id);
    }

    /** Whether hosts that do not fit the backup are rebuilt. */
    boolean rebuilds() {
        return swaps && backup.isPresent();
    }

    /** Only for a restore that has a {@link #backup}. */
    BackupContents contents() {
        return backup.orElseThrow().contents();
    }

    /** Whether a later restore has begun, or a member has lost its part before all had swapped. */
    boolean isVoid(Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        if (progress.latest()
                .filter(other -> !other.equals(id) && second(other) >= second(id))
                .isPresent()) {
            return true;
        }
        if (progress.isCommitted(id)) {
            return false;
        }
        if (!swaps || kind() != Kind.RESTORE) {
            return !swaps || kind() == Kind.GIVE_UP && !isBegun(progress) && progress.hasSwapped();
        }
        var members = progress.members();
        return members.stream().anyMatch(seen -> reached(Stage.SWAPPED, seen))
                        && members.stream().anyMatch(seen -> !reached(Stage.STOPPED, seen))
                || members.stream()
                        .anyMatch(seen -> reached(Stage.PREPARED, seen)
                                && members(fleet).contains(seen.host())
                                && !progress.has(seen, "restored"));
    }

    boolean isBegun(RestoreProgress progress) {
        return progress.latest().equals(Optional.of(id));
    }

    static Stream<String> ids(String text) {
        return ID.matcher(text).results().map(MatchResult::group);
    }

    static long second(String id) {
        return Long.parseLong(id.substring(id.indexOf('-') + 1));
    }

    /** How a plan names this restore. */
    public List<String> arguments() {
        return arguments(id, swaps, backup.isPresent());
    }

    private static List<String> arguments(String id, boolean swaps, boolean hasBackup) {
        return List.of(id, swaps ? SWAPS : "swapped", hasBackup ? WITH_BACKUP : "without-backup");
    }

    /**
     * The restore with these {@link #arguments()}; empty if it needs another backup.
     *
     * @param last the last restore whose backup was read
     */
    public static Optional<Restore> named(List<String> arguments, Optional<Restore> last) {
        boolean swaps = arguments.contains(SWAPS);
        return arguments.stream()
                .filter(ID.asMatchPredicate())
                .findFirst()
                .flatMap(id -> arguments.contains(WITH_BACKUP) || swaps && Kind.of(id) == Kind.RESTORE
                        ? last.filter(read -> read.id.regionMatches(0, id, 0, id.indexOf('-')))
                                .map(read -> new Restore(id, read.backup, swaps))
                        : Optional.of(new Restore(id, Optional.empty(), swaps)));
    }

    /** The arguments as far as a plan's steps show them; empty if it is no restore. */
    public static Optional<List<String>> argumentsIn(Plan plan) {
        var swaps = Stream.of(Kind.values()).anyMatch(kind -> kind.swap.isAmong(plan.steps()));
        var end = plan.steps().stream().filter(StepId.RESTORE_DONE::is).findFirst();
        return end.flatMap(Restore::noted).map(id -> arguments(id, swaps, false));
    }

    /** The id in the note that a restore's last step writes: the diff shows it, and the operation has its digest. */
    private static Optional<String> noted(PlannedStep end) {
        var written = end.ops().stream().map(PlannedOp::sha256).toList();
        return end.diff().stream()
                .flatMap(Restore::ids)
                .filter(id -> written.contains(Content.of(Stage.DONE.note(id)).sha256()))
                .findFirst();
    }

    /** More revisions than a cluster can have used since the backup, earlier restores included. */
    long bump() {
        return 1_000_000_000L
                + 100_000 * Math.max(0, second(id) - contents().taken().getEpochSecond());
    }

    boolean reached(Stage stage, Seen seen) {
        return RestoreProgress.reached(id, stage, seen);
    }

    /** The work of a stage with its note; nothing if the host has come so far. */
    Decision upTo(Stage stage, Seen seen, Supplier<List<Op>> work) {
        if (reached(stage, seen)) {
            return Decision.satisfied();
        }
        var ops = Lists.concat(work.get(), NeededOps.text(seen, NOTE.path(), stage.note(id)));
        return Decision.change(
                switch (kind()) {
                    case RESTORE ->
                        "restore " + id
                                + backup.map(read -> " of the backup of "
                                                + read.contents().taken().truncatedTo(ChronoUnit.SECONDS))
                                        .orElse(" has not finished");
                    case GIVE_UP -> "the last restore is abandoned (" + id + ")";
                    case UNDO -> "the last restore is undone (" + id + ")";
                },
                ops);
    }
}
