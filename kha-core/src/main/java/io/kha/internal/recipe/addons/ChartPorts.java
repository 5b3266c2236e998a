package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Diagnostic;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.network.TakenPorts;
import io.kha.internal.step.Fleet;
import io.kha.step.Decision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Charts whose pods take a port of the endpoint or the control plane. A chart's objects are known only from its release, so the apply that
 * has run Helm fails. Later plans only warn: they may be needed to mend the cluster.
 */
public final class ChartPorts {
    private ChartPorts() {}

    private record Due(String chart) {}

    /** Whether Helm had to run for a chart when this run first asked, which {@link ChartInstalled} does before Helm runs. */
    static boolean wasDue(Chart chart, Fleet fleet) {
        boolean due = ChartState.difference(chart, fleet).isPresent();
        return fleet.cachedForRun(new Due(chart.name()), () -> due);
    }

    private static Stream<Diagnostic> taken(Chart chart, Fleet fleet) {
        if (ChartState.difference(chart, fleet).isPresent()) {
            return Stream.empty();
        }
        var objects = Revision.last(Revision.of(chart, fleet)).stream().flatMap(Revision::documents);
        boolean ready = ChartReady.lacking(chart, fleet).isEmpty();
        return TakenPorts.of("add-on " + chart.name(), objects, ready, fleet.cluster()).stream()
                .filter(Diagnostic::isError);
    }

    static Optional<Decision> refusal(Chart chart, Fleet fleet) {
        return wasDue(chart, fleet)
                ? taken(chart, fleet)
                        .findFirst()
                        .map(
                                problem -> Decision.refused(
                                        problem.where(),
                                        problem.what(),
                                        problem.remedy()
                                                + " in the chart's values, and apply at once, because Helm has already installed these pods"))
                : Optional.empty();
    }

    public static List<Diagnostic> warnings(Fleet fleet) {
        var taken = Charts.of(fleet.cluster()).stream().flatMap(chart -> taken(chart, fleet));
        return Known.orElse(taken.map(TakenPorts::asWarning)::toList, List.of()); // there may be no cluster yet
    }
}
