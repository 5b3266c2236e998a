package io.kha.internal.recipe.addons;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Chart;
import io.kha.step.Fleet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What other chapters ask of Helm's records. */
public final class Releases {
    private Releases() {}

    /** Whether Helm has to run for a chart. */
    public static boolean isDue(Chart chart, Fleet fleet) {
        return ChartState.difference(chart, fleet).isPresent();
    }

    /** Whether kha has made a revision of a chart's release. */
    public static boolean isInstalled(Chart chart, Fleet fleet) {
        return !Revision.of(chart, fleet).isEmpty();
    }

    /** Whether Helm is to replace another version of a chart. */
    public static boolean isOfAnotherVersion(Chart chart, Fleet fleet) {
        return ChartState.upgraded(chart, fleet)
                .filter(before -> !before.chart().equals(ChartState.version(chart, fleet)))
                .isPresent();
    }

    /** Whether new pods can be waited for. It needs the list of nodes if the cluster has a cloud provider. */
    public static boolean nodesTakePods(Fleet fleet) {
        return fleet.cluster().outForRepair().isEmpty() && ChartReady.nodesTakePods(fleet);
    }

    /** The objects of the revision that is deployed, as YAML documents; empty if there is none. */
    public static String manifest(Chart chart, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet))
                .or(() -> ChartState.upgraded(chart, fleet))
                .map(Revision::manifest)
                .orElse("");
    }

    /** When the deployed revision began, if a part of its manifest is not as in the revision before it. */
    public static Optional<Instant> lastChange(Chart chart, Function<String, List<JsonNode>> part, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet))
                .filter(last -> last.previous(fleet)
                        .filter(before -> !part.apply(before.manifest()).equals(part.apply(last.manifest())))
                        .isPresent())
                .flatMap(Revision::began);
    }
}
