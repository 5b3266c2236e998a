package io.kha.internal.recipe.backup;

import static io.kha.internal.recipe.backup.TimerFiles.SERVICE;
import static io.kha.internal.recipe.backup.TimerFiles.TIMER;
import static io.kha.internal.recipe.backup.TimerFiles.UNITS;

import io.kha.Loss;
import io.kha.SnapshotTimer;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.render.SnapshotUnits;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives each etcd member its timer for snapshots, and removes it where snapshots are turned off or the host is no member any more. */
public final class TimerSet extends NamedStep implements MaintenanceStep, Destructive {
    private final boolean deletes;

    /** @param deletes false in a restore, after which another of the snapshots may be needed */
    public TimerSet(boolean deletes) {
        super(StepId.TIMER_SET, "the timer for etcd snapshots matches the definition");
        this.deletes = deletes;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (TimerFiles.wanted(scope.host(), scope.cluster()).isEmpty()) {
            return List.of(TimerFiles.FOLDERS);
        }
        var reads = new ArrayList<>(EtcdMember.of(scope).reads());
        reads.addAll(List.of(TimerFiles.FOLDERS, TimerFiles.UNTRIED, new Read.Unit(TIMER), new Read.Unit(SERVICE)));
        Stream.of(TimerFiles.PROGRAM, TimerFiles.ABOUT, UNITS + SERVICE, UNITS + TIMER)
                .map(Read::text)
                .forEach(reads::add);
        return List.copyOf(reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return TimerFiles.wanted(seen.host(), fleet.cluster())
                .map(timer -> Decision.of(
                        "the timer is missing, stopped, or was set for another definition or by another kha version",
                        set(timer, seen, fleet)))
                .orElseGet(() -> Decision.of(
                        "the definition has no scheduled snapshots for this host",
                        removes(fleet) ? TimerFiles.removed(seen) : List.of()));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return TimerFiles.wanted(seen.host(), fleet.cluster())
                .map(timer -> beyond(timer.keep(), seen, fleet))
                .orElseGet(() -> removes(fleet)
                        ? TimerFiles.losses(id(), seen.host(), TimerFiles.folders(seen), fleet)
                        : List.of());
    }

    /** The members of an existing etcd can be masters, and keep a timer from the time when kha ran them. */
    private boolean removes(Fleet fleet) {
        var cluster = fleet.cluster();
        return deletes
                && (cluster.etcd().existing().isEmpty() || cluster.maintenance().isSnapshotsOff());
    }

    /** What a lower number deletes with the timer's next snapshot, which counts too. */
    private List<Loss> beyond(int keep, Seen seen, Fleet fleet) {
        int before = TimerFiles.found(seen).map(SnapshotTimer::keep).orElse(keep);
        var folder = TimerFiles.folder(seen.host(), fleet.cluster());
        int has = before > keep ? SnapshotName.ofTimer(seen, folder).size() : 0;
        var host = seen.host().name();
        return has < keep
                ? List.of()
                : List.of(Loss.of(
                        Loss.SNAPSHOTS,
                        host,
                        host,
                        id(),
                        "the timer keeps " + keep + " snapshots instead of " + before
                                + ", so its next one deletes the oldest " + (has + 1 - keep) + " of the " + has + " in "
                                + folder));
    }

    private static List<Op> set(SnapshotTimer timer, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var members = cluster.etcdMembers();
        var folder = TimerFiles.folder(seen.host(), cluster);
        var ops = new ArrayList<>(TimerFiles.noted(
                seen,
                Lists.with(TimerFiles.folders(seen), folder).stream().distinct().toList()));
        var service = NeededOps.text(seen, UNITS + SERVICE, SnapshotUnits.service(TimerFiles.PROGRAM));
        var times = NeededOps.text(
                seen, UNITS + TIMER, SnapshotUnits.timer(timer.every(), members.indexOf(seen.host()), members.size()));
        var files = Lists.concat(
                NeededOps.text(
                        seen, TimerFiles.ABOUT, BackupContents.defined(fleet).about() + "\n"),
                NeededOps.text(seen, TimerFiles.PROGRAM, program(timer, folder, seen, fleet)),
                service);
        var state = seen.unit(TIMER);
        if (!files.isEmpty() || !state.isActive()) {
            ops.addAll(NeededOps.text(seen, TimerFiles.UNTRIED.path(), ""));
        }
        ops.addAll(files);
        ops.addAll(times);
        // A running timer takes its new times from the reload.
        if (!service.isEmpty()
                || !times.isEmpty()
                || state.needsReload()
                || seen.unit(SERVICE).needsReload()) {
            ops.add(new Op.Unit(TIMER, Op.Unit.Action.RELOAD));
        }
        ops.addAll(NeededOps.enabled(seen, TIMER));
        if (!state.isActive()) {
            ops.add(new Op.Unit(TIMER, Op.Unit.Action.START));
        }
        return ops;
    }

    private static String program(SnapshotTimer timer, String folder, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return SnapshotFolder.script(
                        "snapshot-timer",
                        folder,
                        String.valueOf(timer.keep()),
                        String.valueOf(TimerFiles.share(cluster)),
                        cluster.etcd().dataDir(),
                        RunningSettings.definedEtcdPrefix(cluster))
                .with(new Etcdctl(cluster, List.of("etcdctl"))
                        .command(Etcdctl.url(EtcdMember.loopback(seen.host()), cluster)))
                .defining("tool", Etcdctl.tools(seen, fleet, folder))
                .asFile();
    }
}
