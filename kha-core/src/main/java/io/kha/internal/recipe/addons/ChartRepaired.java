package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Secret;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code chart-repaired/NAME}: no object of a release is missing. They come from Helm's record, so no hook runs and no value is drawn anew.
 * A master makes them, because only the chart has the CRDs of its subcharts.
 */
final class ChartRepaired extends FixedReadsStep implements MaintenanceStep {
    private final Chart chart;

    ChartRepaired(Chart chart) {
        super(
                StepId.CHART_REPAIRED,
                chart.name(),
                "the chart " + chart.name() + " has all its objects",
                Rendering.reads(chart));
        this.chart = chart;
    }

    /** Empty if Helm has to run. A missing workload may be why other objects cannot be read. */
    private static List<ObjectName> missing(Chart chart, Fleet fleet) {
        var now = fleet.advisory();
        return ChartObjects.settled(chart, fleet)
                .map(it -> Known.asked(() -> missing(it, now)).orElseGet(() -> ChartReady.missing(it, now)))
                .orElse(List.of());
    }

    /** Jobs and pods end, and may be deleted then. */
    private static List<ObjectName> missing(Revision revision, Fleet now) {
        var crds = revision.definitions().filter(ObjectName::isCrd);
        var lasting =
                Stream.concat(crds, revision.objects()).filter(it -> !it.kind().matches("Job|Pod|"));
        return new LiveObjects(now.seen(Fleet.API)).missing(lasting.distinct().toList());
    }

    static List<String> lines(Chart chart, Fleet fleet) {
        var missing = missing(chart, fleet);
        var served = ObjectName.paths(missing, fleet.advisory());
        return missing.stream()
                .map(it -> served.containsKey(it)
                        ? Kinds.name(it.kind(), served.get(it).path()) + " is missing"
                        : it + " is missing, and so is its CRD")
                .map(Shown::plain)
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var missing = Helm.runsOn(seen.host(), fleet) ? missing(chart, fleet) : List.<ObjectName>of();
        int served = ObjectName.paths(missing, fleet.advisory()).size();
        // A rendering shows that the chart's own CRDs were made. The rest is left to the next plan, so that later
        // add-ons can bring theirs.
        if (missing.isEmpty()
                || (served == 0
                        && Rendering.of(chart, Rendering.Mode.TRY, fleet).isPresent())) {
            return Decision.satisfied();
        }
        var revision = ChartObjects.settled(chart, fleet).orElseThrow();
        var given = ObjectName.index(revision.definitionDocuments(), chart.namespace());
        var templates = revision.byObject();
        var documents = missing.stream()
                .map(it -> templates.containsKey(it)
                        ? marked(it, templates.get(it))
                        : Objects.requireNonNull(given.get(it)))
                .toList();
        var ops = new ArrayList<Op>(served == missing.size() ? List.of() : Rendering.ops(chart, "kinds", seen, fleet));
        ops.add(new Op.MakeDirectory(Helm.FOLDER, "0700", NeededOps.ROOT));
        ops.add(Helm.documents(
                Helm.FOLDER + "/missing.yaml",
                "as recorded in the Helm release",
                documents,
                text -> Content.of(Secret.of(text)),
                fleet));
        ops.add(HostScript.of("helm-repair", chart.name())
                .attached(Duration.ofMinutes(5), Helm.disturbed(chart, fleet)));
        return Decision.change(String.join(Shown.BREAK, lines(chart, fleet)), ops);
    }

    private JsonNode marked(ObjectName name, JsonNode document) {
        var object = (ObjectNode) document.deepCopy();
        var metadata = object.withObject("/metadata");
        metadata.put("namespace", name.namespace()); // kubectl drops it for a kind that has none
        metadata.properties().removeIf(field -> field.getValue().isNull());
        metadata.withObject("/labels").put("app.kubernetes.io/managed-by", "Helm");
        metadata.withObject("/annotations")
                .put("meta.helm.sh/release-name", chart.name())
                .put("meta.helm.sh/release-namespace", chart.namespace());
        return object;
    }

    /** What a restore brings back is left to the next plan. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }
}
