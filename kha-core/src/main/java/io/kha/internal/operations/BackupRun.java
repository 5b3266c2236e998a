package io.kha.internal.operations;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.RunEvent;
import io.kha.Secret;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.backup.BackupAllowed;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.BackupSnapshot;
import io.kha.internal.recipe.backup.SavedEtcd;
import io.kha.internal.recipe.backup.SavedHistory;
import io.kha.internal.recipe.backup.SavedHostFiles;
import io.kha.internal.recipe.backup.SnapshotFolder;
import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.recipe.backup.TimerSnapshot;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.EtcdAlarms;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.restore.RestoreProgress;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NewFile;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes a backup. The file gets its name only after it was read back whole. Every method returns the size of etcd's snapshot in bytes. */
public record BackupRun(Engine engine, Cluster cluster, Inventory inventory, Backup backup) {
    /** Pieces of a megabyte in one execution, and so in memory. */
    private static final int AT_ONCE = 16;

    public BackupRun {
        ExistingEtcdLimits.requireOwnEtcd(cluster);
    }

    /** A backup from the first healthy member. */
    public long run(Consumer<RunEvent> listener) throws InterruptedException {
        return made(listener, false, fleet -> {
            BackupAllowed.require(fleet);
            return new Origin(
                    BackupContents.source(fleet),
                    BackupSnapshot.source(
                            fleet,
                            inventory,
                            () -> RestoreFinished.problem(fleet)
                                    .or(() -> EtcdAlarms.of(fleet).obstacleToBackup(fleet))),
                    BackupSnapshot.Work.TAKE);
        });
    }

    /** A backup from a member that needs no quorum. */
    public long from(String survivor, Consumer<RunEvent> listener) throws InterruptedException {
        var named = NamedHost.in(cluster, survivor);
        if (!cluster.etcdMembers().contains(named)) {
            throw new IllegalArgumentException(
                    survivor + " is not an etcd member; the members are " + cluster.etcdMembers());
        }
        return made(listener, true, fleet -> {
            BackupAllowed.require(fleet, List.of(named));
            var master = BackupContents.survivingSource(fleet);
            return BackupSnapshot.isCurrent(named, fleet, inventory)
                    ? new Origin(master, named, BackupSnapshot.Work.TAKE)
                    : new Origin(
                            master,
                            EtcdAlarms.of(fleet).isSound(named) ? named : SurvivingMembers.newest(survivor, fleet),
                            BackupSnapshot.Work.REPLAY);
        });
    }

    /** Where keys and data come from. */
    private record Origin(Seen master, Host member, BackupSnapshot.Work work) {}

    /** Warns only once the file has its name. */
    private long made(Consumer<RunEvent> listener, boolean logs, Function<Fleet, Origin> origin)
            throws InterruptedException {
        var warnings = new ArrayList<Event>();
        long bytes = made(part -> {
            var fleet = read(logs);
            var from = origin.apply(fleet);
            EtcdAlarms.of(fleet)
                    .findings("", fleet)
                    .forEach(alarm -> warnings.add(new Event.Warned(
                            from.member().name(),
                            StepId.BACKUP_SNAPSHOT.id(),
                            "the backup was made, but " + alarm.what() + ": " + alarm.remedy())));
            if (!new RunningSettings(from.master(), cluster).known()) {
                warnings.add(
                        new Event.Warned(
                                from.master().host().name(),
                                StepId.BACKUP_SNAPSHOT.id(),
                                "the backup was made, but the master has lost kube-apiserver's flags, so those of the definition"
                                        + " were assumed: if the cluster used an encryption file that the definition does not name, save it too"));
            }
            return take(part, fleet, from.master(), from.member(), from.work());
        });
        warnings.forEach(warning -> engine.tell(cluster, listener, warning));
        return bytes;
    }

    /** A backup of a snapshot that a host keeps. */
    public long copy(Host master, SnapshotName name) throws InterruptedException {
        return made(part -> {
            copy(master, name, part);
            return checked(part);
        });
    }

    /** The same into a file that exists, without checking it. */
    void copy(Host master, SnapshotName name, Path part) throws IOException, InterruptedException {
        var folder = new SnapshotFolder(name.path());
        var asked = engine.read(cluster, List.of(master), _ -> List.of(folder.about(), History.FILE, Ownership.CLAIM));
        if (Ownership.hasOtherName(master, asked)) { // a restore's plan would refuse only after the keys were copied
            throw new KhaException(
                    ErrorCode.OTHER_CLUSTER,
                    Ownership.refusal(master, asked).orElseThrow().toString());
        }
        var first = asked.seen(master);
        var text = first.text(folder.about().path());
        if (text.isEmpty()) {
            var what = master + " does not have " + name.path() + " any more";
            throw Remedies.of(Remedy.SNAPSHOTS, Remedies.manual(" lists what is there"))
                    .exception(ErrorCode.BACKUP_PROBLEM, cluster.wording(), what);
        }
        var about = JsonTrees.read(text.getBytes(StandardCharsets.UTF_8));
        if (name.byTimer()) {
            var snapshot = new TimerSnapshot(name, master);
            var fleet = read(
                    Lists.with(cluster.masters(), master).stream().distinct().toList(),
                    host -> Lists.concat(snapshot.reads(host, cluster), History.READS));
            var keeper = snapshot.keeper(fleet);
            var kept = keeper.isPresent()
                    ? keys(keeper.get().getKey(), keeper.get().getValue())
                    : Map.<String, Secret>of();
            write(part, SavedHistory.addedTo(snapshot.contents(about, kept, fleet), History.of(fleet)), master, folder);
            return;
        }
        var kept = BackupContents.from(about, name.taken(), keys(master, name));
        // The master may have lacked the key's own file then. A leaving master tells nothing of the cluster.
        if (cluster.masters().contains(master) && kept.missingKeys(cluster).contains(EncryptionConfig.OWN)) {
            kept = kept.builtLike(asked.cluster());
        }
        write(part, SavedHistory.addedTo(kept, History.on(first)), master, folder);
    }

    private Map<String, Secret> keys(Host master, SnapshotName name) throws IOException, InterruptedException {
        var folder = new SnapshotFolder(name.path());
        var about = JsonTrees.read(read(master, List.of(folder.about()))
                .text(folder.about().path())
                .getBytes(StandardCharsets.UTF_8));
        var paths = JsonTrees.texts(about.path("keys"));
        var seen = read(master, paths.stream().map(folder::key).toList());
        var keys = new TreeMap<String, Secret>();
        for (var path : paths) {
            keys.put(path, content(seen, folder.key(path)));
        }
        return keys;
    }

    private long made(NewFile.Work<Long, InterruptedException> work) throws InterruptedException {
        if (backup.output().isPresent()) {
            return streamed(work, backup.output().get());
        }
        var file = backup.file().toAbsolutePath();
        try {
            return NewFile.write(file, "backup", work);
        } catch (IOException | UnknownRead e) {
            throw Diagnostics.code(e, ErrorCode.BACKUP_PROBLEM)
                    .exception("no backup was made in " + file + ": " + e.getMessage(), e);
        }
    }

    /** What has gone into a stream cannot be taken back, so the backup is checked first. */
    private static long streamed(NewFile.Work<Long, InterruptedException> work, OutputStream out)
            throws InterruptedException {
        try (var part = UnnamedFile.make()) {
            long bytes = work.into(part.path());
            Files.copy(part.path(), out);
            out.flush();
            if (out instanceof PrintStream printing && printing.checkError()) { // it throws nothing
                throw new IOException("the stream did not accept all bytes, so discard what has arrived");
            }
            return bytes;
        } catch (IOException | UnknownRead e) {
            throw Diagnostics.code(e, ErrorCode.BACKUP_PROBLEM)
                    .exception("no complete backup was written to the stream: " + e.getMessage(), e);
        }
    }

    /** Reads masters and members. */
    private Fleet read(boolean logs) throws InterruptedException {
        return read(Where.mastersAndEtcd(cluster), host -> {
            var reads = new ArrayList<>(BackupSnapshot.firstReads(new Scope(host, cluster, inventory)));
            reads.addAll(History.READS);
            if (cluster.etcdMembers().contains(host)) {
                reads.addAll(RestoreProgress.READS);
                reads.addAll(StartFault.reads(cluster));
                if (logs) {
                    reads.add(SurvivingMembers.log(cluster));
                }
            }
            return reads;
        });
    }

    /** Reads hosts, all masters among them; once more if they have files under paths that the definition does not tell. */
    private Fleet read(List<Host> hosts, Function<Host, List<Read<?>>> first) throws InterruptedException {
        var reads = new LinkedHashMap<Host, List<Read<?>>>();
        hosts.forEach(host -> reads.put(host, new ArrayList<>(first.apply(host))));
        Function<Host, List<Read<?>>> wanted = host -> Objects.requireNonNull(reads.get(host));
        var fleet = engine.read(cluster, inventory, hosts, wanted);
        var again = false;
        for (var master : fleet.answering(cluster.masters())) {
            again |= BackupContents.furtherRead(fleet.seen(master), cluster)
                    .map(wanted.apply(master)::add)
                    .isPresent();
            if (!BackupContents.definedFiles(fleet.cluster()).equals(BackupContents.definedFiles(cluster))) {
                again |= wanted.apply(master).addAll(BackupContents.definedFiles(fleet.cluster()));
            }
        }
        return again ? engine.read(cluster, inventory, hosts, wanted) : fleet;
    }

    private Seen read(Host host, List<Read.File> files) throws InterruptedException {
        return engine.read(cluster, List.of(host), _ -> List.copyOf(files)).seen(host);
    }

    /** After a failure the pieces stay until the next backup or a reset. */
    private long take(Path part, Fleet fleet, Seen master, Host member, BackupSnapshot.Work work)
            throws IOException, InterruptedException {
        var status = fleet.seen(member).get(new EtcdMember(cluster, member, inventory).statusRead());
        var contents = SavedEtcd.withState(
                SavedHostFiles.addedTo(BackupContents.of(master, fleet), cluster), EtcdStatus.of(status));
        var kept = BackupSnapshot.of(engine.source().random().nextLong(), master, cluster, work);
        carryOut(member, kept);
        write(part, SavedHistory.addedTo(contents, History.of(fleet)), member, kept.folder());
        long bytes = checked(part);
        carryOut(member, kept.removed());
        return bytes;
    }

    private void write(Path part, BackupContents contents, Host host, SnapshotFolder folder)
            throws IOException, InterruptedException {
        var told = read(host, List.of(folder.count(), folder.nodes()));
        int count = Integer.parseInt("0" + told.text(folder.count().path()).strip());
        var whole = contents.withNodes(told.text(folder.nodes().path()).lines().toList());
        try (var raw = Files.newOutputStream(part);
                var out = BackupFile.begin(
                        BackupCipher.around(raw, backup, engine.source().random()), whole)) {
            for (int from = 0; from < count; from += AT_ONCE) {
                var pieces = IntStream.range(from, Math.min(count, from + AT_ONCE))
                        .mapToObj(folder::piece)
                        .toList();
                var seen = read(host, pieces);
                for (var piece : pieces) {
                    out.write(content(seen, piece).reveal());
                }
            }
        }
        try (var channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    private long checked(Path part) throws IOException {
        return BackupFile.read(part, backup, OutputStream.nullOutputStream(), cluster.wording())
                .bytes();
    }

    private static Secret content(Seen seen, Read.File file) throws IOException {
        var content = seen.get(file).secret();
        if (content == null) {
            throw new IOException(file.path() + " is gone on " + seen.host() + "; another run may have removed it");
        }
        return content;
    }

    private void carryOut(Host member, BackupSnapshot step) throws InterruptedException {
        var recipe = Recipe.of(List.of(Placement.on(_ -> List.of(member), step)));
        engine.carryOut(cluster, ClusterJob.apply(recipe, inventory, Set.of()), "no backup was made");
    }
}
