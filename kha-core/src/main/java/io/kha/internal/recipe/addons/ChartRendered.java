package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** {@code chart-rendered/NAME}: it is known which objects a release is going to have, before Helm changes it. */
final class ChartRendered extends NamedStep implements MaintenanceStep {
    private static final String WHY =
            "the apply stops if the upgrade would delete something that the plan does not name";

    private static final String PODS = "the apply stops if pod security would refuse its pods";

    private final Chart chart;

    ChartRendered(Chart chart) {
        super(StepId.CHART_RENDERED, chart.name(), "the objects of the chart " + chart.name() + " are known");
        this.chart = chart;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(Read.file(Helm.PROGRAM), PasswordFiles.MACHINE, Rendering.file(chart));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (Helm.runsOn(seen.host(), fleet)
                && RefusedPods.arePossible(chart, fleet)
                && ChartState.upgraded(chart, fleet).isEmpty()
                && ChartState.difference(chart, fleet).isPresent()) {
            return Decision.of(PODS, Rendering.needed(chart, Rendering.Mode.TRY, seen, fleet));
        }
        return Helm.runsOn(seen.host(), fleet)
                        && ChartState.upgraded(chart, fleet).isPresent()
                ? Decision.of(
                        ChartState.difference(chart, fleet, false).orElseThrow() + "; " + WHY,
                        Rendering.needed(chart, Rendering.Mode.SERVER, seen, fleet))
                : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        boolean exists = unknown.why() == UnknownRead.Why.UNSETTLED; // otherwise there is no cluster yet
        return Decision.of(
                exists ? WHY : PODS,
                Lists.concat(
                        exists ? Rendering.ops(chart, "server", seen, fleet) : List.<Op>of(),
                        RefusedPods.arePossible(chart, fleet)
                                ? Rendering.ops(chart, "try", seen, fleet)
                                : List.<Op>of()));
    }
}
