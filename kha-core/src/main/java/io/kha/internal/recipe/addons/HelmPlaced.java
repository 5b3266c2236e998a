package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.releases.Artifacts;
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
import io.kha.transport.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;

/** {@code charts/helm}: a master has the definition's Helm, and no Helm of an earlier apply runs there. */
final class HelmPlaced extends NamedStep implements MaintenanceStep {
    HelmPlaced() {
        super(StepId.CHARTS_HELM, "Helm is installed");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var program = Read.file(Helm.PROGRAM);
        return !Artifacts.sendsHelm(scope.cluster())
                ? List.of(program)
                : Lists.concat(List.<Read<?>>of(program, Helm.RUN, Rendering.NAMES), Machine.reads(scope.inventory()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var given = Artifacts.sendsHelm(fleet.cluster());
        if (!given && !seen.file(Helm.PROGRAM).exists()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<Op>();
        if (seen.get(Helm.RUN).status() == RunState.Status.RUNNING) {
            var longest =
                    Charts.of(fleet.cluster()).stream().map(Chart::timeout).max(Comparator.naturalOrder());
            ops.add(Helm.ended(longest.orElse(ChartsRemoved.TIMEOUT)));
            // What was read of the releases is read again after this.
            var makes = new HashMap<>(ApiLists.LEASES);
            makes.put(Helm.RUN, RunState.ABSENT);
            ops.add(NeededOps.command(List.of("rm", "-rf", Helm.FOLDER), Duration.ofMinutes(1), makes));
        }
        var reason = ops.isEmpty()
                ? "the Helm binary is missing or differs"
                : "Helm is still running from an interrupted apply";
        if (given) {
            var helm = Machine.files(seen, fleet.inventory()).programs().get(Charts.HELM);
            ops.addAll(NeededOps.file(seen, Helm.PROGRAM, "0755", Objects.requireNonNull(helm)));
        }
        return Decision.of(
                ops.isEmpty() ? Rendering.LEFT : reason, Lists.concat(ops, Rendering.abandoned(seen, fleet)));
    }
}
