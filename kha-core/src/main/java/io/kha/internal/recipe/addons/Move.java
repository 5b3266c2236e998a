package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.objects.TakenOver;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object that a chart of the definition gives, and that leaves manifests or another release, or is taken over from nobody.
 *
 * @param kept whether Helm must not delete it: it leaves a release that stays, or was there before kha
 * @param found whether it was there before kha
 * @param ignored whether the chart gives it other values, which Helm would not set
 * @param done whether the object is marked as the chart's
 */
record Move(ObjectName object, Chart to, boolean kept, boolean found, boolean ignored, boolean done) {
    /** An object with other values in these cannot be changed into its new owner's. It is deleted, and made anew. */
    private static final List<String> IMMUTABLE = List.of(
            "/spec/selector/matchLabels",
            "/spec/serviceName",
            "/spec/volumeClaimTemplates/0/metadata/name",
            "/roleRef/name");

    /** How charts have to be rendered before anything is deleted; empty if no object can move. */
    static Optional<Rendering.Mode> rendering(Fleet now) {
        var due = ChartState.due(now);
        if (due.isEmpty()) {
            return Optional.empty();
        }
        var dropped = dropped(now);
        if (!dropped.stream().allMatch(ObjectName::holdsData)) {
            return Optional.of(Rendering.Mode.CLIENT);
        }
        boolean between = due.size() > 1
                && due.stream()
                        .anyMatch(chart -> ChartState.upgraded(chart, now).isPresent());
        return between || !dropped.isEmpty() || due.stream().anyMatch(Chart::takesOver)
                ? Optional.of(Rendering.Mode.TRY)
                : Optional.empty();
    }

    /** The objects of dropped releases, and those that manifests no longer have. What is purged is not meant to move. */
    private static List<ObjectName> dropped(Fleet now) {
        var addons = now.cluster().addons();
        var noted = FoundAddons.objects(now.seen(Fleet.API))
                .filter(each -> !addons.purged().contains(each.addon()))
                .map(Installed::object)
                .toList();
        var live = ObjectName.live(ObjectName.without(noted, Purge.objects(now), now), now);
        live.values().removeIf(object -> !isOfManifests(object));
        var dropped = new ArrayList<>(live.keySet());
        ChartsRemoved.dropped(now).stream()
                .filter(last -> !addons.purged().contains(last.name()))
                .flatMap(Revision::objects)
                .forEach(dropped::add);
        return dropped;
    }

    static boolean isOfManifests(JsonNode live) {
        return live.at("/metadata/annotations").has(ManagedFields.DIGEST_KEY);
    }

    private static boolean isNobodys(JsonNode live) {
        return Helm.release(live).equals("/") && !isOfManifests(live);
    }

    /** The moves that the renderings show. */
    static List<Move> all(Fleet fleet) {
        var now = fleet.advisory();
        var given = new LinkedHashMap<Chart, Map<ObjectName, JsonNode>>();
        for (var chart : rendering(now).isEmpty() ? List.<Chart>of() : ChartState.due(now)) {
            Rendering.of(chart, Rendering.Mode.CLIENT, fleet).ifPresent(found -> given.put(chart, found.objects()));
        }
        var left = new HashSet<ObjectName>();
        LiveObjects.together(
                        given.entrySet(),
                        each -> ChartState.upgraded(each.getKey(), now)
                                .map(it -> ObjectName.without(
                                        it.objects().toList(), each.getValue().keySet(), now)))
                .forEach(objects -> objects.ifPresent(left::addAll));
        var leaving = given.isEmpty() ? List.<ObjectName>of() : Lists.concat(dropped(now), left);
        var ofCharts = LiveObjects.together(given.entrySet(), each -> {
            var chart = each.getKey();
            var objects = each.getValue();
            var moves = new ArrayList<Move>();
            var moving = ObjectName.among(objects.keySet(), leaving, now);
            var unowned = ObjectName.live(chart.takesOver() ? objects.keySet() : List.of(), now);
            unowned.values().removeIf(live -> !isNobodys(live));
            moving.addAll(unowned.keySet());
            var ofUpgraded = ObjectName.among(moving, left, now);
            ObjectName.live(moving, now).forEach((object, live) -> {
                var wanted = Objects.requireNonNull(objects.get(object));
                if (object.holdsData() || fits(object, wanted, live)) {
                    boolean done = Helm.release(live).equals(chart.namespace() + "/" + chart.name());
                    boolean found = wasFound(object, live, now) || (chart.takesOver() && isNobodys(live));
                    var content = ((ObjectNode) wanted).deepCopy().remove(List.of("metadata", "status"));
                    // Helm patches other kinds by the difference of two revisions, which is empty for an object that it
                    // adopts.
                    boolean ignored =
                            !done && !Kinds.isStrategic(object.apiVersion()) && !ObjectChanges.has(live, content);
                    boolean kept = found || ofUpgraded.contains(object);
                    moves.add(new Move(object, chart, kept, found, ignored, done && !isOfManifests(live)));
                }
            });
            return moves;
        });
        return ofCharts.stream().flatMap(List::stream).toList();
    }

    private static boolean wasFound(ObjectName object, JsonNode live, Fleet now) {
        var ofReleases = Revision.in(now, Revision.ALL).stream()
                .filter(revision -> Helm.release(live).equals(revision.toString()))
                .flatMap(revision -> revision.objectsBeforeKha(now));
        return live.at("/metadata/annotations").has(TakenOver.MARK)
                || (isOfManifests(live) && FoundAddons.isTakenOver(live, now.seen(Fleet.API)))
                || !ObjectName.among(List.of(object), ofReleases.toList(), now).isEmpty();
    }

    /** Helm and server-side apply both leave what the new owner does not give, so a container of another name would run beside its successor. */
    static boolean fits(ObjectName object, JsonNode given, JsonNode live) {
        return !object.kind().equals("Job")
                && (containers(given).isEmpty() || containers(given).containsAll(containers(live)))
                && IMMUTABLE.stream()
                        .allMatch(field -> given.at(field).isObject()
                                ? given.at(field).equals(live.at(field))
                                : !given.at(field).isString()
                                        || asText(given.at(field)).equals(asText(live.at(field))));
    }

    private static List<String> containers(JsonNode workload) {
        var spec = workload.path("spec");
        return Lists.stream(
                        (spec.has("jobTemplate") ? spec.at("/jobTemplate/spec") : spec).at("/template/spec/containers"))
                .map(container -> asText(container.path("name")))
                .toList();
    }
}
