package io.kha.internal.operations;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Plan;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.Job;
import io.kha.internal.model.SameCluster;
import io.kha.internal.recipe.etcd.EtcdQuorum;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.restore.RestoreWarnings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.Sha256;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.IoErrors;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.transport.Content;
import io.kha.transport.Transport;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Plans restores, and keeps the snapshot of the last one in a temporary folder. Not thread-safe. */
public final class Restores implements AutoCloseable {
    private final Engine engine;
    private final Transport transport;
    private @Nullable TemporaryFolder folder;
    private Optional<Restore> last = Optional.empty();
    private @Nullable Cluster readFor;

    public Restores(Engine engine, Transport transport) {
        this.engine = engine;
        this.transport = transport;
    }

    /** An ordinary plan. It also finishes a restore whose members have all swapped, at the cost of reading the hosts again. */
    public Plan ordinary(Cluster cluster, ClusterJob apply) throws InterruptedException {
        var due = new AtomicBoolean();
        var plan = engine.plan(cluster, apply.observed(fleet -> due.set(RestoreFinished.isDue(fleet))));
        if (plan.errors().isEmpty() || !due.get()) {
            return plan;
        }
        var members = members(cluster);
        var restore = Restore.finishing(members);
        return restore.isEmpty() ? plan : plan(restore.get(), members, apply);
    }

    /** The plan that gives the last restore up, or undoes it. */
    public Plan undo(Cluster cluster, Job apply) throws InterruptedException {
        ExistingEtcdLimits.requireOwnEtcd(cluster);
        var members = members(cluster);
        var restore = Restore.undoing(members);
        if (restore.isPresent()) {
            return plan(restore.get(), members, apply);
        }
        // A member that does not answer may have the only note. The remedy for it depends on the quorum.
        var notes = Recipe.of(List.of(
                Placement.on(Cluster::etcdMembers, new RestoreFinished()),
                Placement.on(Cluster::etcdMembers, new EtcdQuorum())));
        var plan = engine.plan(cluster, ClusterJob.apply(notes, apply.inventory(), apply.absent()));
        return plan.errors().isEmpty()
                ? with(plan, List.of(RestoreWarnings.nothingToUndo(members)))
                : engine.plan(cluster, ClusterJob.beforeUndo(notes, apply));
    }

    private Fleet members(Cluster cluster) throws InterruptedException {
        return engine.read(cluster, cluster.etcdMembers(), _ -> Restore.reads(cluster));
    }

    private Plan plan(Restore restore, Fleet members, Job apply) throws InterruptedException {
        var plan = engine.plan(members.cluster(), ClusterJob.restore(apply, restore));
        return plan.errors().isEmpty() || !restore.swaps() ? with(plan, RestoreWarnings.of(restore, members)) : plan;
    }

    private static Plan with(Plan plan, List<Diagnostic> warnings) {
        return plan.plus(warnings.stream()
                .map(it -> Diagnostics.coded(ErrorCode.UNSAFE_CHANGE, it))
                .toList());
    }

    public Plan plan(Cluster cluster, Job apply, Backup backup) throws InterruptedException {
        ExistingEtcdLimits.requireOwnEtcd(cluster);
        close();
        BackupFile.requirePresent(backup);
        try {
            folder = TemporaryFolder.make();
            var path = folder.folder().resolve("snapshot.db.gz");
            var digest = Sha256.start();
            BackupFile read;
            try (var out = new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(path)), digest)) {
                read = BackupFile.read(backup, out, cluster.wording());
            }
            refuseSimulated(path, cluster);
            var snapshot =
                    new Content.Local(path, Files.size(path), HexFormat.of().formatHex(digest.digest()));
            var members = members(cluster);
            var restore = Restore.of(read.contents(), snapshot, read.bytes(), members);
            last = Optional.of(restore);
            readFor = cluster;
            return plan(restore, members, apply);
        } catch (IOException e) {
            throw ErrorCode.INVALID_FILE.exception(
                    BackupFile.name(backup) + " cannot be restored (" + BackupFile.cause(e) + ")",
                    BackupFile.remedy(e),
                    e);
        }
    }

    /** Bare hosts get a backup's keys before etcd sees its data, and a later apply would build a cluster with them. */
    private void refuseSimulated(Path snapshot, Cluster cluster) throws IOException {
        try (var raw = Files.newInputStream(snapshot);
                var in = new GZIPInputStream(raw)) {
            if (in.read() == '{' && transport.needsDownloads()) { // etcd's own database begins with zeros
                transport
                        .cluster(cluster)
                        .orElseThrow(() -> new IOException(
                                "it was made on simulated hosts, so it has no real data, and its keys are not secret"))
                        .close();
            }
        }
    }

    /** The restore that a plan names. */
    Restore named(List<String> arguments, Cluster cluster) {
        return Restore.named(arguments, readFor != null && SameCluster.is(readFor, cluster) ? last : Optional.empty())
                .orElseThrow(() -> Remedies.of(Remedy.RESTORE_UNREAD)
                        .exception(
                                ErrorCode.INVALID_CALL,
                                cluster.wording(),
                                "the plan restores a backup that it does not contain"));
    }

    @Override
    public void close() {
        var old = folder;
        folder = null;
        last = Optional.empty();
        try {
            if (old != null) {
                old.close();
            }
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception(
                    "a temporary copy of a snapshot cannot be removed: " + IoErrors.reason(e), e);
        }
    }
}
