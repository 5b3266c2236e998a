package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.ScriptText;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Restarts the containerd of nodes whose configuration or drop-ins have changed. One at a time, so that a bad setting stops at the first. */
public final class ContainerdRestarted extends FixedReadsStep implements MaintenanceStep {
    static final Read.File DUE = Read.text(Notes.CONTAINERD_RESTART);
    static final String SCRIPT = "restart-containerd";

    public ContainerdRestarted() {
        super(
                StepId.RUNTIME_SETTINGS_USED,
                "containerd runs with its settings",
                scope -> ContainerdSet.reads(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var writes = seen.get(Roles.KUBELET).exists() && ContainerdSet.mayBeTakenBack(seen, fleet)
                ? ContainerdSet.writes(seen, fleet)
                : List.<Op>of();
        return Decision.of(
                "containerd runs with its earlier configuration",
                isDue(seen, writes) ? Lists.concat(writes, ops(seen, fleet, Map.of())) : writes);
    }

    static boolean isDue(Seen seen, List<Op> writes) {
        return seen.get(DUE).exists()
                || (!writes.isEmpty() && seen.unit(ContainerdNeed.SERVICE).isActive());
    }

    static boolean hasCopy(Seen seen) {
        return !seen.text(DUE.path()).isEmpty();
    }

    /** The note's text makes a later apply use and remove the copy, whatever its definition. */
    static List<Op> kept(Seen seen, Cluster cluster) {
        return Lists.with(
                NeededOps.text(seen, DUE.path(), "kept\n"),
                HostScript.of("keep-containerd")
                        .with(DropIns.withMainFile(seen, cluster))
                        .attached(Duration.ofMinutes(5), Map.of()));
    }

    static List<Op> ops(Seen seen, Fleet fleet, Map<Read<?>, Object> makes) {
        var script = ContainerdSet.mayBeTakenBack(seen, fleet)
                ? HostScript.of(SCRIPT)
                        .with(DropIns.withMainFile(seen, fleet.cluster()))
                        .using(ScriptText.of("containerd-back"))
                : HostScript.of(SCRIPT);
        return List.of(script.attached(Duration.ofMinutes(5), makes), new Op.Remove(DUE.path()));
    }

    static Op restart(Map<Read<?>, Object> makes) {
        return HostScript.of(SCRIPT).attached(Duration.ofMinutes(5), makes);
    }
}
