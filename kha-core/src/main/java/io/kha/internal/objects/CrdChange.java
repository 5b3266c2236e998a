package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Loss;
import io.kha.internal.step.ParseCache;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What it means to give a CRD an add-on's version, whether that is from a folder {@code crds}, a template or a manifest.
 *
 * @param live missing if the cluster lacks the CRD
 */
public record CrdChange(JsonNode given, JsonNode live, Seen api) {
    private static final String VERSIONS = "/spec/versions";
    private static final String SCHEMA = "/schema/openAPIV3Schema";

    /** For the CRDs among some objects. */
    public static List<CrdChange> of(Stream<JsonNode> objects, Seen api) {
        var given = ObjectName.index(objects.filter(CrdChange::isCrd), "");
        var live = new LiveObjects(api).of(given.keySet());
        return given.entrySet().stream()
                .map(it -> new CrdChange(it.getValue(), live.getOrDefault(it.getKey(), MissingNode.getInstance()), api))
                .toList();
    }

    public static boolean isCrd(JsonNode object) {
        return asText(object.path("apiVersion")).equals("apiextensions.k8s.io/v1");
    }

    /** Tells whether an object is of a CRD's kind. */
    static Predicate<ObjectName> defines(JsonNode crd) {
        var kind = asText(crd.at("/spec/names/kind"));
        var group = asText(crd.at("/spec/group"));
        return object -> object.kind().equals(kind) && object.group().equals(group);
    }

    /** The list of all objects of a CRD. */
    static Read.Api objects(JsonNode crd, String version) {
        var spec = new Doc(crd).at("spec");
        return new Read.Api("/apis/" + spec.text("group") + "/" + version + "/" + spec.text("names", "plural"));
    }

    public String name() {
        return asText(given.at("/metadata/name"));
    }

    /** Not in its conversion, into which operators write. */
    public boolean seemsToDiffer() {
        return Stream.of("/metadata/labels", "/metadata/annotations", "/spec/names")
                        .anyMatch(at -> !ObjectChanges.has(live.at(at), given.at(at)))
                || versionsSeemToDiffer();
    }

    private boolean versionsSeemToDiffer() {
        var before = live.at(VERSIONS);
        var after = given.at(VERSIONS);
        return once(
                "differ",
                () -> !before.findValues("schema").equals(after.findValues("schema"))
                        || !ObjectChanges.has(before, after));
    }

    /** Schemas are large, so they are compared once for each state of the CRD. */
    private boolean once(String question, BooleanSupplier answer) {
        return ParseCache.get(
                api,
                List.of(CrdChange.class, question, name()),
                List.of(live.path("metadata"), given),
                _ -> answer.getAsBoolean());
    }

    /** Only the API knows what it drops from a schema, and whether it takes it. Empty if the versions are plainly the same. */
    public Optional<DryRun> dryRun() {
        var path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name() + "?fieldManager=helm";
        return live.isMissingNode() || !versionsSeemToDiffer()
                ? Optional.empty()
                : Optional.of(
                        new DryRun(path, "application/merge-patch+json", "{\"spec\":" + given.path("spec") + "}"));
    }

    /** Whether the API would take the CRD, and then have other versions. */
    public boolean changesVersions() {
        return once(
                "change",
                () -> dryRun().map(run -> run.answer(api))
                        .filter(it -> it.found()
                                && !JsonTrees.orMissing(it.body()).at(VERSIONS).equals(live.at(VERSIONS)))
                        .isPresent());
    }

    private JsonNode version(String name) {
        return Lists.stream(given.at(VERSIONS))
                .filter(it -> asText(it.path("name")).equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Whether an object is of this kind, in a version that is no longer served. */
    public boolean strands(ObjectName object) {
        return defines(given).test(object)
                && !version(object.apiVersion().replaceFirst(".*/", ""))
                        .path("served")
                        .asBoolean(false);
    }

    /** Refuses to drop a version in which objects may be stored, as the API would. A manifest that only adjusts a CRD lists none. */
    public Optional<Decision> refusal(String addon, String source) {
        return Lists.stream(live.at("/status/storedVersions"))
                .filter(stored ->
                        given.at(VERSIONS).isArray() && version(asText(stored)).isMissingNode())
                .findFirst()
                .map(stored -> refused(
                        addon,
                        source,
                        "the new CRD lacks the version " + asText(stored) + ", which is in status.storedVersions"));
    }

    public Decision refused(String addon, String source, String why) {
        return Decision.refused(
                "add-on " + addon,
                "the CRD " + name() + " cannot be updated from the " + source + ": " + why,
                "follow the add-on's upgrade notes: go through a version that serves the old and the new API, and migrate the stored objects");
    }

    /** The API hides the fields that a CRD no longer has, and drops them at the next write. */
    public List<Loss> losses(String source, String step) {
        var fields = new LinkedHashSet<String>();
        for (var before : live.at(VERSIONS)) {
            var version = asText(before.path("name"));
            var schema = version(version).at(SCHEMA);
            if (before.path("storage").asBoolean(false)
                    && before.path("served").asBoolean(false)
                    && once("narrow", () -> narrows(before.at(SCHEMA), schema))) {
                new LiveObjects(api)
                        .answers(List.of(objects(live, version))).values().stream()
                                .flatMap(answer -> Lists.stream(answer.path("items")))
                                .map(it -> ((ObjectNode) it)
                                        .deepCopy()
                                        .remove(List.of("apiVersion", "kind", "metadata", "status")))
                                .forEach(object -> undefined(object, schema, "", fields));
            }
        }
        var what = source + " no longer defines " + Lists.few(List.copyOf(fields))
                + ", so the custom resources of this CRD lose their values in these fields";
        return fields.isEmpty() ? List.of() : List.of(ObjectName.of(live, "").loss(Loss.OBJECT_DATA, step, what));
    }

    /** Whether a schema may keep less than the one before it. Only then are the objects read, which may be thousands. */
    private static boolean narrows(JsonNode before, JsonNode after) {
        if (isOpen(before) || after.isMissingNode()) {
            return !before.equals(after);
        }
        return Stream.of("items", "additionalProperties").anyMatch(key -> narrows(before.path(key), after.path(key)))
                || before.path("properties").properties().stream()
                        .anyMatch(it ->
                                narrows(it.getValue(), after.path("properties").path(it.getKey())));
    }

    private static boolean isOpen(JsonNode schema) {
        return schema.isMissingNode()
                || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)
                || schema.path("x-kubernetes-embedded-resource").asBoolean(false)
                || schema.path("additionalProperties").asBoolean(false);
    }

    private static void undefined(JsonNode value, JsonNode schema, String place, Set<String> into) {
        if (value.isArray() && schema.has("items")) {
            value.forEach(item -> undefined(item, schema.path("items"), place, into));
        }
        for (var field : value.properties()) {
            var own = schema.path("properties").path(field.getKey());
            var below = own.isObject() ? own : schema.path("additionalProperties");
            var name = (place.isEmpty() ? "" : place + ".") + field.getKey();
            if (below.isObject()) {
                undefined(field.getValue(), below, name, into);
            } else if (!isOpen(schema)) {
                into.add(name);
            }
        }
    }
}
