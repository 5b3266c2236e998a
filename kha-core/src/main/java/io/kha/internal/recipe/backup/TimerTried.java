package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Has a new or changed timer take a snapshot at once. That proves it, and earlier snapshots may not fit the cluster any more, as after an
 * upgrade. Only then do the snapshots in a former folder go.
 */
public final class TimerTried extends NamedStep implements MaintenanceStep, Destructive {
    public TimerTried() {
        super("timer/tried", "the timer has taken a snapshot of the cluster as it is defined");
    }

    /** The members that are to have a timer. */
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
    public List<Read<?>> reads(Scope scope) {
        return List.of(TimerFiles.FOLDERS, TimerFiles.UNTRIED);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!seen.get(TimerFiles.UNTRIED).exists()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        ops.add(HostScript.of("snapshot-now", TimerFiles.SERVICE).attached(Duration.ofMinutes(65), Map.of()));
        var former = former(seen, fleet.cluster());
        if (!former.isEmpty()) {
            ops.add(TimerFiles.deleted(former));
            ops.addAll(TimerFiles.noted(seen, List.of(TimerFiles.folder(seen.host(), fleet.cluster()))));
        }
        ops.add(new Op.Remove(TimerFiles.UNTRIED.path()));
        return Decision.change("the timer is new, or the definition has changed", ops);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return TimerFiles.losses(id(), seen.host(), former(seen, fleet.cluster()));
    }
}
