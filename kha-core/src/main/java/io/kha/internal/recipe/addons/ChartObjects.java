package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.Secret;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * {@code chart-objects/NAME}: the objects of a release are as its revision has them. The values come from Helm's record, so no hook runs and
 * none is drawn anew.
 */
final class ChartObjects extends FixedReadsStep implements MaintenanceStep, Destructive {
    private static final String SURPLUS = "has keys that the chart no longer contains";

    private final Chart chart;

    ChartObjects(Chart chart) {
        super(
                StepId.CHART_OBJECTS,
                chart.name(),
                "the chart " + chart.name() + " has no manual changes",
                List.of(Revision.ALL));
        this.chart = chart;
    }

    /** How those of these objects differ that are in the cluster and the release's. */
    static Map<ObjectName, ObjectChanges> compared(Chart chart, Map<ObjectName, JsonNode> given, Fleet now) {
        var paths = ObjectName.paths(given.keySet(), now);
        var all = new LinkedHashMap<ObjectName, ObjectChanges>();
        ObjectName.live(given.keySet(), now).forEach((object, live) -> {
            if (Helm.release(live).equals(chart.namespace() + "/" + chart.name())) {
                var path = Objects.requireNonNull(paths.get(object)).path();
                all.put(object, new ObjectChanges(path, Objects.requireNonNull(given.get(object)), live));
            }
        });
        return all;
    }

    static Map<ObjectName, ObjectChanges> changes(Chart chart, Revision revision, Fleet now) {
        var key = List.of(ChartObjects.class, revision);
        var all = now.cached(key, () -> compared(chart, revision.byObject(), now));
        ObjectChanges.ask(all.values(), now.seen(Fleet.API));
        return all;
    }

    /** The fields that were changed by hand, by their objects. */
    static Map<ObjectName, List<String>> byHand(Chart chart, Revision revision, Fleet now) {
        return ObjectChanges.byHand(changes(chart, revision, now), now.seen(Fleet.API));
    }

    private static List<ObjectName> surplus(Chart chart, Revision revision, Fleet now) {
        var all = new LinkedHashMap<>(changes(chart, revision, now));
        all.values().removeIf(it -> !it.hasSurplusKeys());
        return List.copyOf(all.keySet());
    }

    /** The revision that is as defined; empty if Helm has to run, which changes the objects itself. */
    static Optional<Revision> settled(Chart chart, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet))
                .filter(_ -> ChartState.difference(chart, fleet).isEmpty());
    }

    /** A line for each object that differs, without any value. */
    static List<String> lines(Chart chart, Fleet fleet) {
        var lines = new ArrayList<String>();
        settled(chart, fleet).ifPresent(revision -> {
            var now = fleet.advisory();
            surplus(chart, revision, now).forEach(object -> lines.add(object + " " + SURPLUS));
            byHand(chart, revision, now)
                    .forEach((object, fields) -> lines.add(object + " was changed by hand in " + Lists.few(fields)));
        });
        return lines;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        // A plan shows what an upgrade may leave, in custom resources and in Secrets. The chart's step names the
        // losses.
        boolean due = ChartState.upgraded(chart, fleet).isPresent();
        var now = fleet.advisory();
        var api = now.seen(Fleet.API);
        var ops = new ArrayList<Op>();
        installed(fleet).ifPresent(revision -> {
            var given = revision.byObject();
            changes(chart, revision, now).forEach((object, it) -> {
                if (it.hasSurplusKeys()
                        || !it.byHand(api).isEmpty()
                        || (due && Objects.requireNonNull(given.get(object)).has("stringData"))) {
                    ops.add(mend(object, it, due ? "{}" : it.takingBack(api), fleet));
                }
            });
        });
        return due || ops.isEmpty()
                ? Decision.of("only if the objects still differ from the chart after Helm has run", ops)
                : Decision.change(Shown.plain(String.join("; ", lines(chart, fleet))), ops);
    }

    private Optional<Revision> installed(Fleet fleet) {
        return ChartState.upgraded(chart, fleet).or(() -> settled(chart, fleet));
    }

    /** Any object of a chart may have secret values, so a plan has no digest of it. */
    private static Op mend(ObjectName object, ObjectChanges changes, String body, Fleet fleet) {
        var what = "give " + object + " the chart's values";
        var makes = new HashMap<Read<?>, Object>(Map.of(new Read.Api(changes.path()), Op.Unsettled.UNSETTLED));
        ChartReady.workloadLists().forEach(list -> makes.put(list, Op.Unsettled.UNSETTLED));
        var cell = new Cells.Cell<>(what, "as recorded in the Helm release", _ -> Secret.of(body));
        var content = fleet.cells().content(cell, Content::of);
        return new Op.Api(what, "PATCH", changes.path() + "?fieldManager=helm", changes.contentType(), content, makes);
    }

    /** What a restore brings back is left to the next plan. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        installed(fleet).stream()
                .flatMap(revision -> surplus(chart, revision, fleet).stream())
                .forEach(it -> losses.add(it.loss(Loss.OBJECT_DATA, id(), "it " + SURPLUS + "; they are removed")));
        settled(chart, fleet).ifPresent(revision -> {
            var byHand = byHand(chart, revision, fleet);
            byHand.forEach((object, fields) -> losses.add(ObjectChanges.loss(object, fields, id(), "")));
            var given = revision.byObject();
            given.keySet().retainAll(byHand.keySet());
            losses.addAll(ChartLosses.scaledDown(Optional.empty(), given, id(), fleet));
        });
        return losses;
    }
}
