package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdLog;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A snapshot of etcd on a member's host, for as long as the controller reads it.
 *
 * @param prefix what the keys of Kubernetes' objects begin with
 */
public record BackupSnapshot(SnapshotFolder folder, String prefix, Work work) implements BuiltInStep {
    /** What is to be done. */
    public enum Work {
        /** Asks the running member. */
        TAKE,
        /** Replays a copy of the member's disk. */
        REPLAY,
        REMOVE
    }

    /** A snapshot under a new name, for the cluster of this master. */
    public static BackupSnapshot of(long random, Seen master, Cluster cluster, Work work) {
        return new BackupSnapshot(
                new SnapshotFolder(Notes.SNAPSHOT_PREFIX + Long.toHexString(random)),
                new RunningSettings(master, cluster).etcdPrefix(),
                work);
    }

    public BackupSnapshot removed() {
        return new BackupSnapshot(folder, prefix, Work.REMOVE);
    }

    @Override
    public String id() {
        return StepId.BACKUP_SNAPSHOT.id();
    }

    @Override
    public String title() {
        return "an etcd snapshot is ready on the host for kha to download";
    }

    /** The reads for {@link #source} and {@link BackupContents#source}. */
    public static List<Read<?>> firstReads(Scope scope) {
        var reads = new ArrayList<Read<?>>(BackupAllowed.reads(scope));
        if (scope.cluster().masters().contains(scope.host())) {
            reads.addAll(BackupContents.reads(scope.cluster()));
        }
        if (scope.cluster().etcdMembers().contains(scope.host())) {
            reads.add(EtcdMember.of(scope).healthRead());
            reads.add(EtcdMember.of(scope).statusRead());
            reads.add(EtcdFolder.read(scope.cluster()));
        }
        return reads;
    }

    /** Whether a member has just shown, with a quorum, that its data is current. */
    public static boolean isCurrent(Host member, Fleet fleet, Inventory inventory) {
        return Ownership.isOurs(member, fleet)
                && new EtcdMember(fleet.cluster(), member, inventory).healthy(fleet.seen(member));
    }

    /** The first member whose data is current. */
    public static Host source(Fleet fleet, Inventory inventory, Supplier<Optional<Diagnostic>> knownCause) {
        var members = fleet.cluster().etcdMembers();
        return members.stream()
                .filter(host -> isCurrent(host, fleet, inventory))
                .findFirst()
                .orElseThrow(() -> knownCause
                        .get()
                        .map(cause -> ErrorCodes.lacking(
                                fleet, members, ErrorCode.ETCD_QUORUM, cause.what(), Remedies.of(cause)))
                        .orElseGet(() -> ErrorCodes.lacking(
                                fleet,
                                members,
                                ErrorCode.ETCD_QUORUM,
                                "no etcd member is healthy, so a backup could be out of date",
                                SurvivingMembers.repair(fleet)
                                        .map(repair -> repair.or(
                                                "or save a member's data as it is, with ",
                                                Remedy.BACKUP_FROM.of(SurvivingMembers.of(fleet)
                                                        .getFirst())))
                                        .orElseGet(() -> SurvivingMembers.recovery(fleet)))));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(EtcdMember.of(scope).reads(), folder.count());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (seen.get(folder.count()).exists() == (work != Work.REMOVE)) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var data = cluster.etcd().dataDir();
        var script = switch (work) {
            case TAKE ->
                SnapshotFolder.script("snapshot", "take", folder.path(), data, prefix)
                        .with(new Etcdctl(cluster, List.of("etcdctl"))
                                .command(Etcdctl.url(seen.host().address(), cluster)))
                        .defining("tool", Etcdctl.tools(seen, fleet));
            case REPLAY -> replay(seen, fleet);
            case REMOVE -> HostScript.of("snapshot", "remove", folder.path());
        };
        return Decision.change("a backup is made", script.attached(Duration.ofHours(1), Map.of()));
    }

    HostScript replay(Seen seen, Fleet fleet) {
        return SnapshotFolder.script(
                        "snapshot-replay", folder.path(), fleet.cluster().etcd().dataDir(), prefix)
                .with(isolated(seen, fleet))
                .defining("log_end", EtcdLog.COMMAND);
    }

    /** How the host runs a program of the member's etcd in the folder, without a network: a copy of a member must not reach the other members. */
    private List<String> isolated(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var path = folder.path();
        if (cluster.etcd().isStacked()) {
            return StackedEtcd.imageTools(cluster).stream()
                    .map(word -> word.equals(cluster.etcd().dataDir()) ? path : word)
                    .toList();
        }
        if (Runtimes.runsEtcd(cluster)) {
            return EtcdContainer.once(
                    "none",
                    "--entrypoint=",
                    "--volume=" + path + ":" + path,
                    "--workdir=" + path,
                    new EtcdContainer(cluster, seen.host(), fleet.inventory()).imageInUse(seen));
        }
        // A stale definition may not know that kha has sent etcd.
        return List.of(
                "unshare",
                "--net",
                "env",
                "ETCDCTL_API=3",
                "PATH=" + EtcdProgram.path("", seen.text(EtcdUnit.PATH).contains(EtcdProgram.path("etcd", true))));
    }
}
