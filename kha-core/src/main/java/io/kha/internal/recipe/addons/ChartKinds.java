package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.internal.objects.CrdChange;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The CRDs in a chart's folders {@code crds}. Helm makes them once and never changes them, so the API would drop a newer chart's fields. */
final class ChartKinds {
    private static final String FILE = Helm.FOLDER + "/kinds.yaml";
    private static final String WHAT = "the chart's CRDs that differ from the cluster's";

    private ChartKinds() {}

    /** Those that are missing, or that nobody else has written and no other release has. */
    private static List<CrdChange> own(Chart chart, Stream<JsonNode> definitions, Fleet fleet) {
        var now = fleet.advisory();
        return CrdChange.of(definitions, now.seen(Fleet.API)).stream()
                .filter(it -> it.live().isMissingNode() || (isHelms(it.live()) && !isShared(it, chart, now)))
                .toList();
    }

    /** Without those that the API would refuse: the next upgrade tells, and other applies can go on. */
    static List<String> differences(Chart chart, Revision last, Fleet fleet) {
        var own = own(chart, last.definitionDocuments(), fleet);
        LiveObjects.together(own, CrdChange::changesVersions);
        return own.stream()
                .filter(CrdChange::changesVersions)
                .map(it -> "the CRD " + it.name() + " differs from the chart's version")
                .toList();
    }

    /** Those that kha writes before Helm runs. */
    private static List<CrdChange> outdated(Rendering rendering, Fleet fleet) {
        return own(rendering.chart(), rendering.definitions().stream(), fleet).stream()
                .filter(CrdChange::seemsToDiffer)
                .toList();
    }

    /** The same with those of the templates, which Helm writes. */
    static List<CrdChange> all(Rendering rendering, Fleet now) {
        return Lists.concat(
                outdated(rendering, now), CrdChange.of(rendering.objects().values().stream(), now.seen(Fleet.API)));
    }

    private static boolean isHelms(JsonNode live) {
        return Helm.release(live).equals("/")
                && ManagedFields.entries(new Doc(live))
                        .filter(entry -> entry.has("fieldsV1", "f:spec", "f:versions"))
                        .allMatch(entry -> entry.text("manager").equals("helm"));
    }

    private static boolean isShared(CrdChange crd, Chart chart, Fleet now) {
        var releases = now.cached(
                ChartKinds.class,
                () -> Revision.in(now, Revision.ALL).stream()
                        .flatMap(revision -> revision.definitions().map(it -> Map.entry(it.name(), revision)))
                        .collect(Collectors.groupingBy(Map.Entry::getKey)));
        return releases.getOrDefault(crd.name(), List.of()).stream()
                .anyMatch(it -> !it.getValue().isOf(chart));
    }

    /** Refuses a CRD that the API would not take, or without a version in which Helm has to read the release's objects. */
    static Optional<Decision> refusal(Rendering rendering, Revision before, Fleet now) {
        var refusals = LiveObjects.together(
                outdated(rendering, now),
                crd -> crd.dryRun()
                        .flatMap(run -> run.failure(crd.api())
                                .or(() -> before.objects()
                                        .filter(crd::strands)
                                        .findFirst()
                                        .map(it -> "it no longer serves " + it.apiVersion()
                                                + ", which the installed release uses")))
                        .map(why -> crd.refused(before.name(), "chart", why)));
        return refusals.stream().flatMap(Optional::stream).findFirst();
    }

    /** Writes the file that the script {@code helm} applies before an upgrade. */
    static List<Op> ops(Chart chart, Fleet fleet) {
        var crds = Settled.unlessPending(() -> Rendering.of(chart, Rendering.Mode.SERVER, fleet).stream()
                .flatMap(it -> outdated(it, fleet).stream().map(CrdChange::given))
                .toList());
        if (crds.isEmpty()) {
            return List.of(NeededOps.written(FILE, "0600", new Content.Later(WHAT)));
        }
        return crds.get().isEmpty() ? List.of() : List.of(Helm.documents(FILE, WHAT, crds.get(), Content::of, fleet));
    }
}
