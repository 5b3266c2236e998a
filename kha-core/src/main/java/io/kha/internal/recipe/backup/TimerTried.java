package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Has a new or changed timer take a snapshot at once. That proves it, and earlier snapshots may not fit the cluster any more, as after an
 * upgrade. Only then do the snapshots in a former folder go.
 */
public final class TimerTried extends FixedReadsStep implements MaintenanceStep, Destructive {
    private final boolean deletes;

    /** @param deletes false in a restore, which leaves a change of the folder to the next plan */
    public TimerTried(boolean deletes) {
        super(
                StepId.TIMER_TRIED,
                "the snapshot timer has taken a test snapshot",
                List.of(TimerFiles.FOLDERS, TimerFiles.UNTRIED));
        this.deletes = deletes;
    }

    /**
     * The members whose timer the definition sets. The default timer is not tried: it must not hold up or fail an apply, and a few applies in a
     * row would push out its older snapshots.
     */
    public static List<Host> members(Cluster cluster) {
        return cluster.maintenance().snapshots().isPresent() ? cluster.etcdMembers() : List.of();
    }

    private static List<String> former(Seen seen, Cluster cluster) {
        var folder = TimerFiles.folder(seen.host(), cluster);
        return TimerFiles.folders(seen).stream()
                .filter(each -> !each.equals(folder))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var former = former(seen, fleet.cluster());
        if (!seen.get(TimerFiles.UNTRIED).exists() || (!deletes && !former.isEmpty())) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        var snapshot = HostScript.of("snapshot-now", TimerFiles.SERVICE).attached(Duration.ofMinutes(65), Map.of());
        ops.add(snapshot);
        if (!former.isEmpty()) {
            ops.add(TimerFiles.deleted(former));
            ops.add(snapshot); // the new folder may lie in the former one, or be the same by a link or a mount
            ops.addAll(TimerFiles.noted(seen, List.of(TimerFiles.folder(seen.host(), fleet.cluster()))));
        }
        ops.add(new Op.Remove(TimerFiles.UNTRIED.path()));
        return Decision.change("the timer is new, or the definition or kha has changed", ops);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return deletes ? TimerFiles.losses(id(), seen.host(), former(seen, fleet.cluster()), fleet) : List.of();
    }
}
