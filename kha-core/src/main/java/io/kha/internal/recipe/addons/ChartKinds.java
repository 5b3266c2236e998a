package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.model.ChartValues;
import io.kha.internal.objects.DryRun;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.step.FleetCache;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Cells;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The CRDs in a chart's folders {@code crds}. Helm makes them once and never changes them, so the API would drop a newer chart's fields. */
final class ChartKinds {
    private static final String VERSION = "apiextensions.k8s.io/v1";
    private static final String FILE = Helm.FOLDER + "/kinds.yaml";
    private static final String WHAT = "the chart's CRDs that differ from the cluster's";

    private ChartKinds() {}

    /**
     * @param live missing if the cluster lacks it
     * @param refused why the API would not take it; empty if it would
     */
    record Outdated(JsonNode given, JsonNode live, Optional<String> refused) {
        String name() {
            return ApiLists.name(given);
        }
    }

    /** Without those that somebody else has written, or that another release has too. */
    static List<Outdated> outdated(Chart chart, Stream<JsonNode> definitions, Fleet fleet) {
        var given = new LinkedHashMap<ObjectName, JsonNode>();
        definitions
                .filter(it -> it.path("apiVersion").asText().equals(VERSION))
                .forEach(it -> given.put(ObjectName.of(it, ""), it));
        var now = PlannedFleet.advisory(fleet);
        var live = ObjectName.live(given.keySet(), now);
        var outdated = new ArrayList<Outdated>();
        var doubtful = new LinkedHashMap<DryRun, Outdated>();
        given.forEach((object, wanted) -> {
            var pair = new Outdated(wanted, live.getOrDefault(object, JSON.missingNode()), Optional.empty());
            if (pair.live().isMissingNode()) {
                outdated.add(pair);
            } else if (seemsToDiffer(pair) && isHelms(pair.live()) && !isShared(object, chart, now)) {
                var path = "/apis/" + VERSION + "/customresourcedefinitions/" + object.name() + "?fieldManager=helm";
                doubtful.put(
                        new DryRun(path, "application/merge-patch+json", "{\"spec\":" + wanted.path("spec") + "}"),
                        pair);
            }
        });
        LiveObjects.ask(doubtful.keySet().stream().map(DryRun::read).toList(), now.seen(Fleet.API));
        doubtful.forEach((run, pair) -> {
            var after = JsonTrees.orMissing(run.answer(now.seen(Fleet.API)).body());
            if (!after.at("/spec/versions").equals(pair.live().at("/spec/versions"))) {
                outdated.add(new Outdated(pair.given(), pair.live(), run.failure(now.seen(Fleet.API))));
            }
        });
        return outdated;
    }

    private static List<Outdated> inUpgrade(Chart chart, Fleet fleet) {
        var now = PlannedFleet.advisory(fleet);
        return Rendering.of(chart, Rendering.Mode.SERVER, fleet)
                .map(it -> FleetCache.get(now, it, () -> outdated(chart, it.definitions(), now)))
                .orElse(List.of());
    }

    private static boolean seemsToDiffer(Outdated pair) {
        var given = pair.given().at("/spec/versions");
        var live = pair.live().at("/spec/versions");
        return !ObjectChanges.has(live, given) || !live.findValues("schema").equals(given.findValues("schema"));
    }

    private static boolean isHelms(JsonNode live) {
        return Helm.release(live).equals("/")
                && Lists.stream(live.at("/metadata/managedFields"))
                        .filter(entry -> entry.at("/fieldsV1/f:spec").has("f:versions"))
                        .allMatch(entry -> entry.path("manager").asText().equals("helm"));
    }

    private static boolean isShared(ObjectName definition, Chart chart, Fleet now) {
        return Revision.in(now, Revision.ALL).stream()
                .filter(revision -> !revision.isOf(chart))
                .flatMap(Revision::definitions)
                .anyMatch(other -> other.name().equals(definition.name()));
    }

    /** Refuses a CRD that the API would not take, or without a version in which Helm has to read the release's objects. */
    static Optional<Decision> refusal(Chart chart, Fleet fleet) {
        for (var pair : inUpgrade(chart, fleet)) {
            var spec = pair.given().path("spec");
            var group = spec.path("group").asText() + "/";
            var served = Lists.stream(spec.path("versions"))
                    .filter(version -> version.path("served").asBoolean())
                    .map(version -> group + version.path("name").asText())
                    .toList();
            var why = pair.refused().or(() -> ChartState.upgraded(chart, fleet).stream()
                    .flatMap(Revision::objects)
                    .filter(it -> it.kind().equals(spec.at("/names/kind").asText()))
                    .map(ObjectName::apiVersion)
                    .filter(version -> version.startsWith(group) && !served.contains(version))
                    .findFirst()
                    .map(version -> "it no longer serves " + version + ", which the installed release uses"));
            if (why.isPresent()) {
                return Optional.of(
                        Decision.refused(
                                "add-on " + chart.name(),
                                "the CRD " + pair.name() + " cannot become the chart's: " + why.get(),
                                "follow the chart's notes on upgrades: go through a version that serves the old and the new API, and migrate the stored objects"));
            }
        }
        return Optional.empty();
    }

    /** Writes the file that the script {@code helm} applies before an upgrade. */
    static List<Op> ops(Chart chart, Fleet fleet) {
        Content content;
        try {
            var text = inUpgrade(chart, fleet).stream()
                    .map(pair -> "---\n" + ChartValues.json(pair.given()) + "\n")
                    .collect(Collectors.joining());
            if (text.isEmpty()) {
                return List.of();
            }
            content = fleet.cells().content(new Cells.Cell<>(FILE + chart.name(), WHAT, making -> text), Content::of);
        } catch (UnknownRead u) {
            if (u.why() != UnknownRead.Why.UNSETTLED) {
                throw u;
            }
            content = new Content.Later(WHAT);
        }
        return List.of(NeededOps.written(FILE, "0600", content));
    }

    /** The API hides the fields that a kind's definition no longer has, and drops them at the next write. */
    static List<Loss> losses(Chart chart, String step, Fleet now) {
        var outdated = inUpgrade(chart, now);
        var lists = outdated.stream()
                .flatMap(pair -> stored(pair).map(version -> list(pair, version)))
                .toList();
        LiveObjects.ask(lists, now.seen(Fleet.API));
        return outdated.stream()
                .flatMap(pair -> lost(pair, now).stream()
                        .map(what -> Loss.of(
                                Loss.OBJECT_DATA,
                                Fleet.API.name(),
                                ObjectName.DEFINITION + "/" + pair.name(),
                                step,
                                "the chart " + chart.name() + " no longer defines " + what
                                        + ", so objects of this kind lose their values there")))
                .toList();
    }

    /** The new definition of the version in which the objects are stored. */
    private static Stream<JsonNode> stored(Outdated pair) {
        return Lists.stream(pair.live().at("/spec/versions"))
                .filter(before -> before.path("storage").asBoolean()
                        && before.path("served").asBoolean())
                .flatMap(before -> Lists.stream(pair.given().at("/spec/versions"))
                        .filter(after -> after.path("name").equals(before.path("name"))));
    }

    private static Read.Api list(Outdated pair, JsonNode version) {
        var spec = pair.live().path("spec");
        return new Read.Api("/apis/" + spec.path("group").asText() + "/"
                + version.path("name").asText() + "/" + spec.at("/names/plural").asText());
    }

    private static Optional<String> lost(Outdated pair, Fleet now) {
        var fields = new ArrayList<String>();
        stored(pair).forEach(version -> ApiLists.items(now, list(pair, version))
                .forEach(object -> undefined(
                        object.<ObjectNode>deepCopy().remove(List.of("apiVersion", "kind", "metadata", "status")),
                        version.at("/schema/openAPIV3Schema"),
                        "",
                        fields)));
        return Optional.of(Lists.few(fields.stream().distinct().toList())).filter(words -> !words.isEmpty());
    }

    private static void undefined(JsonNode value, JsonNode schema, String place, List<String> into) {
        if (value.isArray() && schema.has("items")) {
            value.forEach(item -> undefined(item, schema.path("items"), place, into));
        }
        boolean open = schema.isMissingNode()
                || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()
                || schema.path("x-kubernetes-embedded-resource").asBoolean()
                || schema.path("additionalProperties").asBoolean();
        for (var field : value.properties()) {
            var own = schema.path("properties").path(field.getKey());
            var below = own.isObject() ? own : schema.path("additionalProperties");
            var name = (place.isEmpty() ? "" : place + ".") + field.getKey();
            if (below.isObject()) {
                undefined(field.getValue(), below, name, into);
            } else if (!open) {
                into.add(name);
            }
        }
    }
}
