package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.ParseCache;
import io.kha.internal.util.Gzip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.LazySchemas;
import io.kha.internal.util.Lists;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlDocuments;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A revision of a release, as Helm records it in a Secret: JSON with the values and the objects, compressed and in base64. */
final class Revision {
    static final Read.Api ALL = FoundAddons.RELEASES;

    private static final Pattern SOURCE = Pattern.compile("\\A\\s*# Source: (\\S+)");

    /** The annotation of a failed revision that Helm compares with. Its label says "deployed", by which Helm looks for that one. */
    private static final String BASE = "io.kha/failed";

    /** The label of the revisions of an installation whose hooks have not all run. Helm passes it on. */
    private static final String UNFINISHED = "io.kha/unfinished";

    private final JsonNode secret;

    @Nullable
    private ObjectNode release;

    private final Map<String, List<JsonNode>> parsed = new HashMap<>();

    private Revision(JsonNode secret) {
        this.secret = secret;
    }

    /** The revisions in a list of Secrets, the oldest first. */
    static List<Revision> in(Fleet fleet, Read.Api list) {
        var api = fleet.seen(Fleet.API);
        return ParseCache.get(
                api,
                List.of(Revision.class, list),
                api.get(list),
                _ -> ApiLists.items(fleet, list).stream()
                        .map(secret -> new Revision(secret).orKnown(api))
                        .sorted(Comparator.comparingInt(Revision::number))
                        .toList());
    }

    /** An unchanged record is not parsed again when its list is read again. A newer revision takes the place of the one that it supersedes. */
    private Revision orKnown(Seen api) {
        var version = List.of(secret.path("metadata"), secret.path("data").hashCode());
        return ParseCache.get(api, List.of(Revision.class, toString(), status()), version, _ -> this);
    }

    /** The revisions of each of kha's releases. */
    static Collection<List<Revision>> byRelease(Fleet fleet) {
        return in(fleet, ALL).stream()
                .collect(Collectors.groupingBy(Revision::toString, TreeMap::new, Collectors.toList()))
                .values();
    }

    /** The revisions of a chart's release, if that is kha's. */
    static List<Revision> of(Chart chart, Fleet fleet) {
        return in(fleet, ALL).stream().filter(revision -> revision.isOf(chart)).toList();
    }

    /** The last revision of a chart's release, whoever has installed it. Asks the API again, so only for a release that is not kha's. */
    static Optional<Revision> foreign(Chart chart, Fleet fleet) {
        return last(chart.namespace(), chart.name(), "status!%3Dsuperseded", fleet)
                .filter(revision -> !revision.is("uninstalled"));
    }

    /** The last revision from before kha took this release over. Helm forgets it after ten more; by then its objects are marked as kept. */
    Optional<Revision> beforeKha(Fleet fleet) {
        if (!secret.at("/metadata/labels").has(FoundAddons.OURS)) {
            return Optional.of(this);
        }
        return number() == 1 ? Optional.empty() : last(namespace(), name(), "!" + FoundAddons.OURS, fleet);
    }

    /** The revision before this one. Asks the API again, because {@link #ALL} has none that is superseded. */
    Optional<Revision> previous(Fleet fleet) {
        return number() == 1 ? Optional.empty() : last(namespace(), name(), "version%3D" + (number() - 1), fleet);
    }

    Stream<ObjectName> objectsBeforeKha(Fleet fleet) {
        return beforeKha(fleet).stream().flatMap(Revision::objects);
    }

    private static Optional<Revision> last(String namespace, String name, String label, Fleet fleet) {
        var list = "/api/v1/namespaces/" + namespace + "/secrets?labelSelector=owner%3Dhelm,name%3D" + name;
        return last(in(fleet, new Read.Api(list + "," + label)));
    }

    static Optional<Revision> last(List<Revision> revisions) {
        return revisions.stream().reduce((_, later) -> later);
    }

    boolean isOf(Chart chart) {
        return name().equals(chart.name()) && namespace().equals(chart.namespace());
    }

    boolean isSameRelease(Revision other) {
        return name().equals(other.name()) && namespace().equals(other.namespace());
    }

    boolean isKept(Fleet fleet) {
        return fleet.cluster().addons().kept().contains(name());
    }

    String name() {
        return asText(secret.at("/metadata/labels/name"));
    }

    String namespace() {
        return asText(secret.at("/metadata/namespace"));
    }

    int number() {
        return secret.at("/metadata/labels/version").asInt(0);
    }

    String status() {
        return isBase() ? "failed" : asText(secret.at("/metadata/labels/status"));
    }

    boolean isBase() {
        return secret.at("/metadata/annotations").has(BASE);
    }

    boolean isUnfinished() {
        return secret.at("/metadata/labels").has(UNFINISHED);
    }

    String manifest() {
        return texts().collect(Collectors.joining("---"));
    }

    /** This revision with other objects. */
    Revision with(String manifest) {
        var other = new Revision(secret);
        other.release = release().deepCopy().set("manifest", JSON.valueToTree(split(manifest)));
        return other;
    }

    Map<ObjectName, JsonNode> byObject() {
        return ObjectName.index(documents(), namespace());
    }

    /** Records this revision as failed with these objects, and as the one that Helm compares with. */
    Op asBase(String manifest, Fleet fleet) {
        var changed = unpacked().put("manifest", manifest);
        changed.withObject("/info").put("status", "failed");
        var patch = storing(changed);
        patch.withObject("/metadata/annotations").put(BASE, "true");
        var labels = patch.withObject("/metadata/labels").put("status", "deployed");
        if (number() == 1 && !is("uninstalling")) {
            labels.put(UNFINISHED, "true");
        }
        var cell = new Cells.Cell<>(BASE + this, "the objects as they are", _ -> Secret.of(patch.toString()));
        return patch(
                "record what the failed revision " + number() + " of the release " + name() + " has left",
                fleet.cells().content(cell, Content::of),
                fleet);
    }

    /** The release, as {@link Helm#release} has it. */
    @Override
    public String toString() {
        return namespace() + "/" + name();
    }

    boolean is(String status) {
        return status().equals(status);
    }

    /** What kha has noted of a revision that it made and that succeeded; otherwise Helm's own words. */
    String description() {
        return asText(release().at("/info/description"));
    }

    /** When Helm began to make it, in the whole seconds that the API has. */
    Optional<Instant> began() {
        return Optional.of(asText(release().at("/info/last_deployed")))
                .filter(time -> !time.isEmpty())
                .map(time -> OffsetDateTime.parse(time).toInstant().truncatedTo(ChronoUnit.SECONDS));
    }

    /** The chart's name and version. */
    String chart() {
        return asText(release().at("/chart/metadata/name")) + " "
                + asText(release().at("/chart/metadata/version"));
    }

    /** The values that Helm was given, with the secret ones. */
    JsonNode values() {
        return release().path("config");
    }

    /** The objects that the templates gave, without hooks. Callers share them, and must not change them. */
    Stream<JsonNode> documents() {
        return texts().flatMap(this::parsed).flatMap(ObjectName::unlisted).filter(JsonNode::isObject);
    }

    Stream<ObjectName> objects() {
        return documents().map(object -> ObjectName.of(object, namespace()));
    }

    private Stream<ObjectName> objectsIn(Stream<String> texts) {
        return texts.flatMap(this::parsed).map(object -> ObjectName.of(object, namespace()));
    }

    private Stream<String> texts() {
        return Lists.stream(release().path("manifest")).map(JsonTrees::asText);
    }

    private Stream<JsonNode> parsed(String text) {
        return parsed.computeIfAbsent(text, LazySchemas::yaml).stream();
    }

    /** The texts between the separators. A pattern takes ten times as long. */
    static List<String> split(String manifest) {
        var texts = new ArrayList<String>();
        int done = 0;
        for (int at = manifest.indexOf("---"); at >= 0; at = manifest.indexOf("---", at + 3)) {
            if (at == 0 || manifest.charAt(at - 1) == '\n') {
                texts.add(manifest.substring(done, at));
                done = at + 3;
            }
        }
        return Lists.with(texts, manifest.substring(done));
    }

    /** The objects of the chart's folder {@code crds}. Helm does not record those of subcharts. */
    Stream<ObjectName> definitions() {
        return objectsIn(definitionTexts());
    }

    Stream<JsonNode> definitionDocuments() {
        return definitionTexts().flatMap(this::parsed);
    }

    private Stream<String> definitionTexts() {
        return Lists.stream(release().at("/chart/files")).map(JsonTrees::asText);
    }

    Stream<JsonNode> hooks() {
        return Lists.stream(release().path("hooks"))
                .flatMap(hook -> YamlTrees.ifReadable(asText(hook.path("manifest"))).stream());
    }

    /** The hooks that Helm deletes only after they have succeeded. If it did not get there, it cannot create them again. */
    Stream<ObjectName> blockingHooks() {
        return objectsIn(blockingHookTexts())
                .filter(object -> !object.holdsData() && !object.name().isEmpty());
    }

    private Stream<String> blockingHookTexts() {
        return Lists.stream(release().path("hooks"))
                .filter(hook -> {
                    var policies = hook.path("delete_policies").toString();
                    return policies.contains("hook-succeeded") && !policies.contains("before-hook-creation");
                })
                .map(hook -> asText(hook.path("manifest")));
    }

    /** Names the first document whose objects are unknown, and so are missing from all that this revision tells. */
    Optional<String> unreadable() {
        return unreadable(
                Stream.of(texts(), definitionTexts(), blockingHookTexts())
                        .flatMap(some -> some)
                        .filter(text -> parsed(text).findAny().isEmpty()),
                "the release " + name());
    }

    static Optional<String> unreadable(Stream<String> texts, String whose) {
        for (var text : texts.toList()) {
            try {
                YamlDocuments.read(text);
            } catch (UnreadableYaml e) {
                var source = SOURCE.matcher(text);
                return Optional.of(e.about((source.find() ? source.group(1) : "a document") + " of " + whose));
            }
        }
        return Optional.empty();
    }

    /**
     * Marks objects as kept, if some are not. An uninstallation looks for that mark in this record, not in the objects.
     */
    Optional<Op> sparing(Predicate<ObjectName> stays, Fleet fleet) {
        var spared = texts().map(text -> spared(text, stays)).toList();
        if (spared.equals(texts().toList())) {
            return Optional.empty();
        }
        var changed = unpacked().put("manifest", String.join("---", spared));
        var patch = storing(changed);
        return Optional.of(sparing(Content.of(Secret.of(patch.toString())), fleet));
    }

    Op sparing(Content patch, Fleet fleet) {
        return patch(
                "mark the data of the release " + name() + ", and objects that it shares with others, as kept",
                patch,
                fleet);
    }

    private Op patch(String what, Content patch, Fleet fleet) {
        return new Op.Api(
                what,
                "PATCH",
                "/api/v1/namespaces/" + namespace() + "/secrets/" + ApiLists.name(secret),
                "application/merge-patch+json",
                patch,
                Map.of(
                        ALL,
                        fleet.seen(Fleet.API).get(ALL))); // an apply reads it again; a plan can go on with what it has
    }

    /** Helm looks at documents, so a list with one such object is kept as a whole. */
    private String spared(String text, Predicate<ObjectName> stays) {
        for (var document : LazySchemas.yaml(text)) {
            if (ObjectName.unlisted(document)
                            .filter(JsonNode::isObject)
                            .map(object -> ObjectName.of(object, namespace()))
                            .anyMatch(stays)
                    && !Helm.keeps(document)) {
                new Doc(document).edit("metadata", "annotations").put("helm.sh/resource-policy", "keep");
                return "\n" + ChartValues.json(document) + "\n";
            }
        }
        return text;
    }

    /** The record without the chart's templates and defaults. Its manifest is a list of texts, and its files are the texts in {@code crds}. */
    private ObjectNode release() {
        if (release == null) {
            var read = unpacked();
            try {
                var chart = read.withObject("/chart").retain("metadata", "files");
                var files = Lists.stream(chart.path("files"))
                        .filter(file -> asText(file.path("name")).matches("crds/.*\\.(ya?ml|json)"))
                        .map(file ->
                                Base64.getDecoder().decode(file.path("data").asString("")))
                        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
                files.forEach(chart.putArray("files")::add);
            } catch (JacksonException | IllegalArgumentException _) {
                throw notARecord();
            }
            split(asText(read.path("manifest"))).forEach(read.putArray("manifest")::add);
            release = read;
        }
        return release;
    }

    /** The whole record, as Helm has stored it. */
    private ObjectNode unpacked() {
        try {
            var base64 = Base64.getDecoder();
            var packed = base64.decode(base64.decode(asText(secret.at("/data/release"))));
            return JSON.readTree(new GZIPInputStream(new ByteArrayInputStream(packed), 1 << 16))
                    .asObject();
        } catch (IOException | JacksonException | IllegalArgumentException _) {
            throw notARecord();
        }
    }

    /** Has no cause, because a parser's message may quote the release's values. */
    private KhaException notARecord() {
        return ErrorCode.UNREADABLE_STATE.exception(
                "the Secret " + ObjectConditions.name(secret) + " is not a Helm release record that kha can read",
                "delete that Secret");
    }

    /** The patch that puts a record into its Secret. */
    private static ObjectNode storing(JsonNode release) {
        var packed = Gzip.of(JSON.writeValueAsBytes(release));
        var text = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(packed));
        return JSON.valueToTree(Map.of("data", Map.of("release", text)));
    }
}
