package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;

/** {@code chart-rendered/NAME}: it is known which objects a release is going to have, before Helm changes it. */
final class ChartRendered extends FixedReadsStep implements MaintenanceStep {
    private static final String WHY =
            "the apply stops if the upgrade would delete something that the plan does not name";

    private static final String PODS = "the apply stops if pod security would refuse its pods";

    private final Chart chart;

    ChartRendered(Chart chart) {
        super(
                StepId.CHART_RENDERED,
                chart.name(),
                "the chart " + chart.name() + " is rendered",
                Rendering.reads(chart));
        this.chart = chart;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet) || !Releases.isDue(chart, fleet)) {
            return Decision.satisfied();
        }
        boolean upgrade = ChartState.upgraded(chart, fleet).isPresent();
        var mode = upgrade ? Rendering.Mode.SERVER : Rendering.Mode.TRY;
        var reason = upgrade ? ChartState.difference(chart, fleet, false).orElseThrow() + "; " + WHY : PODS;
        boolean needed = upgrade || RefusedPods.arePossible(chart, fleet);
        return needed && Rendering.of(chart, mode, fleet).isEmpty()
                ? Decision.change(reason, Rendering.ops(chart, mode.word(), seen, fleet))
                : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        boolean exists = unknown.why() == UnknownRead.Why.UNSETTLED; // otherwise there is no cluster yet
        var ops = new ArrayList<Op>(exists ? Rendering.ops(chart, "server", seen, fleet) : List.of());
        if (RefusedPods.arePossible(chart, fleet)) {
            ops.addAll(Rendering.ops(chart, "try", seen, fleet));
        }
        return Decision.of(exists ? WHY : PODS, ops);
    }
}
