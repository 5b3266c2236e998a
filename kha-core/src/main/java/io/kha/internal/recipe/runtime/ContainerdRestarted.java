package io.kha.internal.recipe.runtime;

import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Restarts the containerd of nodes whose configuration or drop-ins have changed. One at a time, so that a bad setting stops at the first. */
public final class ContainerdRestarted extends FixedReadsStep implements MaintenanceStep {
    static final Read.File DUE = Read.text(Notes.CONTAINERD_RESTART);

    public ContainerdRestarted() {
        super(StepId.RUNTIME_SETTINGS_USED, "containerd runs with its settings", List.of(DUE));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.of(
                "containerd runs with its earlier configuration", seen.get(DUE).exists() ? ops(Map.of()) : List.of());
    }

    static List<Op> ops(Map<Read<?>, Object> makes) {
        return List.of(restart(makes), new Op.Remove(DUE.path()));
    }

    static Op restart(Map<Read<?>, Object> makes) {
        return HostScript.of("restart-containerd").attached(Duration.ofMinutes(5), makes);
    }
}
