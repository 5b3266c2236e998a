package io.kha.internal.operations;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.KeptSnapshot;
import io.kha.Plan;
import io.kha.RunEvent;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.Job;
import io.kha.internal.recipe.backup.SnapshotName;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds the snapshots that masters and members keep, and plans a restore from one. */
public record KeptSnapshots(Engine engine, Cluster cluster) {
    /** The snapshots on the cluster's hosts that answer, also on leaving ones: a replaced master may have the only way back. */
    public List<KeptSnapshot> list(Consumer<RunEvent> listener) throws InterruptedException {
        var hosts = Lists.concat(Where.mastersAndEtcd(cluster), cluster.leaving());
        var fleet =
                engine.read(cluster, hosts, _ -> Lists.with(Ownership.READS, SnapshotName.LIST, TimerFiles.FOLDERS));
        if (fleet.answering(cluster.masters()).isEmpty()) {
            throw ErrorCodes.lacking(
                    fleet,
                    cluster.masters(),
                    ErrorCode.HOST_LEFT_OUT,
                    ErrorCodes.noMaster(fleet),
                    Remedy.REACH.on(cluster.masters()).as("make one reachable, then list the snapshots again"));
        }
        Where.mastersAndEtcd(cluster).stream()
                .flatMap(host -> Ownership.refusal(host, fleet).stream())
                .findFirst()
                .ifPresent(problem -> {
                    throw ErrorCode.OTHER_CLUSTER.exception("the kept snapshots cannot be listed: " + problem);
                });
        try {
            var all = new ArrayList<KeptSnapshot>();
            for (var host : hosts) {
                if (Ownership.isOurs(host, fleet)) {
                    SnapshotName.on(fleet.seen(host)).forEach(name -> all.add(name.keptOn(host)));
                    for (var folder : TimerFiles.folders(fleet.seen(host))) {
                        var listed = engine.read(cluster, List.of(host), _ -> List.of(SnapshotName.list(folder)));
                        SnapshotName.ofTimer(listed.seen(host), folder).forEach(name -> all.add(name.keptOn(host)));
                    }
                }
            }
            var skipped = "the host cannot be accessed or is left out, so its snapshots are not listed";
            hosts.stream()
                    .filter(host -> !fleet.answers(host))
                    .forEach(host ->
                            engine.tell(cluster, listener, new Event.Warned(host.name(), "snapshots", skipped)));
            return all;
        } catch (UnknownRead e) {
            throw e.code().exception("the kept snapshots cannot be listed: " + e.getMessage(), e);
        }
    }

    /** Plans a restore by way of a backup's file, so that the snapshot is checked as every backup is. */
    public Plan restore(Host master, SnapshotName name, Restores restores, Job apply) throws InterruptedException {
        try (var folder = TemporaryFolder.make()) {
            var backup = Backup.at(folder.folder().resolve(name.toString()));
            new BackupRun(engine, cluster, apply.inventory(), backup).copy(master, name);
            return restores.plan(cluster, apply, backup);
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception(
                    "the snapshot " + name + " cannot be copied into the temporary directory: " + e.getMessage(), e);
        }
    }
}
