package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.backup.SavedEtcd;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** What the plan of a restore, or of undoing one, has to say about the data on the members. */
public final class RestoreWarnings {
    private RestoreWarnings() {}

    /** For a plan of planUndoRestore that has nothing to do. */
    public static Diagnostic nothingToUndo(Fleet fleet) {
        return Reported.warning(
                fleet,
                "restore",
                new RestoreProgress(fleet).latest().isEmpty()
                        ? "no etcd member has a record of a restore, so there is nothing to undo"
                        : "the last restore has already been undone or abandoned",
                Remedies.of("to roll back to another point in time, use ", Remedy.RESTORE)
                        .or(Remedies.of(
                                        "to undo the restore before that one too, ",
                                        Restore.noteRemoved(fleet.cluster().etcdMembers()),
                                        " on all members, and ",
                                        Remedy.UNDO_AGAIN)
                                .when(new RestoreProgress(fleet).hasFormerAside())));
    }

    /** Needs {@link Restore#reads} of the members. */
    public static List<Diagnostic> of(Restore restore, Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        var data = fleet.cluster().etcd().dataDir() + "/";
        var all = new ArrayList<Diagnostic>();
        BiConsumer<Diagnostic, Object> warn =
                (what, remedy) -> all.add(Reported.warning(fleet, "restore", what, Remedies.of(remedy)));
        if (restore.kind() == Restore.Kind.UNDO) {
            warn.accept(
                    Diagnostics.of("etcd's revision decreases, so clients that watch the API stop seeing changes")
                            .withDetail(
                                    ". ",
                                    "kha restarts the node components and the workloads of kube-system, flannel, Calico and Cilium"),
                    "afterwards restart all other pods that watch the API, such as operators and ingress controllers, and the kubelets of nodes that this plan leaves out");
        }
        if (!restore.swaps()) {
            if (restore.kind() == Restore.Kind.RESTORE) {
                warn.accept(
                        Diagnostics.of("an earlier restore has already replaced etcd's data")
                                .withDetail(
                                        ". ", "This plan only finishes that restore, and keeps what was written since"),
                        Remedies.of("to restore the same backup again, finish this restore first")
                                .or(
                                        "if etcd has lost its quorum for good, ",
                                        Restore.noteRemoved(fleet.cluster().etcdMembers()),
                                        " on all members instead"));
            }
            return all;
        }
        if (restore.kind() == Restore.Kind.UNDO) {
            warn.accept(
                    Diagnostics.of("this plan reverts every change since the restore"
                            + FormerCluster.of(fleet)
                                    .map(former -> " of " + Instant.ofEpochSecond(Restore.second(former.id())))
                                    .orElse("")),
                    "make a backup first if you need these changes. The restored data stays in " + data
                            + Names.UNDONE_RESTORE);
        }
        if (restore.kind() == Restore.Kind.RESTORE
                && !restore.isBegun(progress)
                && progress.unfinished().isPresent()
                && progress.hasSwapped()) {
            warn.accept(
                    Diagnostics.of("an earlier restore has not finished, and this plan starts over")
                            .withDetail(
                                    ": ",
                                    "the backup or the members differ, or a member has lost its copy of the restored data"),
                    Remedies.of("if the API has accepted writes since then, make a backup first")
                            .or(Remedy.UNDO_RESTORE, " rolls back to the data from before that restore"));
        }
        restore.backup().ifPresent(backup -> ofEtcd(backup, fleet.cluster(), warn));
        var others = RestoredKeys.files(restore, fleet.cluster()).keySet().stream()
                .filter(path -> path.startsWith(ControlPlaneFiles.FOLDER))
                .toList();
        if (!others.isEmpty()) {
            warn.accept(
                    Diagnostics.of("the cluster had other files or patches when the backup was made")
                            .withDetail(
                                    ". ",
                                    "It starts with the files of the definition, and the backup's files are saved on the masters as "
                                            + String.join(", ", others)),
                    "put what is still needed into the definition, and delete these files afterwards");
        }
        for (var folder : List.of(Names.BEFORE_RESTORE, Names.UNDONE_RESTORE)) {
            var hosts = progress.members().stream()
                    .filter(seen -> progress.has(seen, folder)
                            && replaced(restore, seen, progress).equals(folder))
                    .map(Seen::host)
                    .toList();
            if (!hosts.isEmpty()) {
                warn.accept(
                        Diagnostics.of("this plan deletes " + data + folder + " on " + hosts
                                + ", which may be the only copy of the data "
                                + (folder.equals(Names.BEFORE_RESTORE)
                                        ? "from before the last restore"
                                        : "that was set aside when an earlier restore was undone")),
                        Remedies.of(
                                        "copy the directory elsewhere if you need it and ",
                                        Remedy.SNAPSHOTS.mention(),
                                        " has no snapshot of that time")
                                .or(Remedies.of("or roll back to that data first, by ", Remedy.UNDO_RESTORE)
                                        .when(folder.equals(Names.BEFORE_RESTORE)
                                                && hosts.size()
                                                        == progress.members().size())));
            }
        }
        return all;
    }

    /** Without the API, only the backup tells which workers the definition lacks. With it, every plan warns of them. */
    public static Optional<Diagnostic> ofDroppedWorkers(Restore restore, Fleet fleet) {
        var workers = new ArrayList<>(restore.droppedNodes(fleet.cluster()));
        restore.history().stream().flatMap(Restore::masters).map(Host::name).forEach(workers::remove);
        return workers.isEmpty() || Known.orElse(() -> !ApiLists.nodes(fleet).isEmpty(), false)
                ? Optional.empty()
                : Optional.of(Diagnostic.warning(
                        "restore",
                        "this plan deletes nodes that the definition lacks, even if they still run: "
                                + Lists.few(workers),
                        "add the nodes that should stay to the definition, and power off the others"));
    }

    /** A restore gives the backup's kube-proxy the definition's patch release, and does not wait for that rollout. */
    static List<Diagnostic> ofKubeProxy(Restore restore, Fleet fleet) {
        var cluster = fleet.cluster();
        var away = Repairs.away(Where.nodes(cluster), fleet);
        if (away.isEmpty()
                || cluster.binaries().isPresent()
                || !cluster.serviceProxy().isKubeProxy()) {
            return List.of();
        }
        return restore.backup().map(backup -> backup.contents().settings().get("kubernetes")).stream()
                .filter(saved -> !saved.equals(cluster.kubernetes().toString()))
                .map(saved -> Reported.warning(
                                fleet,
                                "restore",
                                Repairs.absence(away, fleet),
                                Remedies.of("afterwards " + RepairWaits.STALLED))
                        .withDetail(
                                ". ",
                                "While a node is down, kube-proxy can stay at the backup's " + saved + " on all nodes"))
                .toList();
    }

    private static void ofEtcd(Restore.Unpacked backup, Cluster cluster, BiConsumer<Diagnostic, Object> warn) {
        new SavedEtcd(backup.contents())
                .alarm()
                .ifPresent(
                        alarm -> warn.accept(
                                Diagnostics.of("etcd had the alarm " + alarm
                                        + " when the backup was made. The restore removes the alarm"),
                                alarm.equals("CORRUPT")
                                        ? "the members' data differed at that time, so use an earlier backup if you have one"
                                        : "etcd accepted no writes at that time, so check that the quota leaves room for more data"));
        if (backup.bytes() >= FullEtcd.definedQuota(cluster)) {
            warn.accept(
                    Diagnostics.of("the backup's database has " + (backup.bytes() >> 20)
                            + " MiB and fills the definition's quota, so the restored etcd would accept no writes"),
                    Remedies.of(
                            "set ",
                            FullEtcd.QUOTA,
                            "=",
                            2 * backup.bytes(),
                            " in etcd's extraArgs; for a stacked etcd that still runs, apply that before the restore",
                            Remedies.set("etcd.extraArgs.quota-backend-bytes", String.valueOf(2 * backup.bytes()))));
        }
    }

    /** The folder into which a member's present data moves; empty if it does not. */
    private static String replaced(Restore restore, Seen seen, RestoreProgress progress) {
        var fleet = progress.fleet();
        var former = FormerCluster.of(fleet);
        if (!progress.has(seen, "member") || restore.reached(Restore.Stage.SWAPPED, seen)) {
            return "";
        }
        return switch (restore.kind()) {
            case GIVE_UP -> "";
            case UNDO ->
                former.filter(noted -> noted.isIn("member", seen, fleet)).isPresent() ? "" : Names.UNDONE_RESTORE;
            case RESTORE ->
                progress.isStopped()
                                && former.filter(noted -> noted.isIn(Names.BEFORE_RESTORE, seen, fleet))
                                        .isPresent()
                        ? Names.UNDONE_RESTORE
                        : Names.BEFORE_RESTORE;
        };
    }
}
