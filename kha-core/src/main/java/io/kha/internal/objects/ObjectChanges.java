package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.orMissing;

import io.kha.Loss;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.ApiAnswer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How an object of the cluster differs from its add-on's. Only the API knows what it defaults, drops or writes in its own way, so it gets
 * what seems to differ in a dry run. The object's {@code managedFields} then tell who has set each field that would change.
 */
public final class ObjectChanges {
    public static final String UNTOLD_REMEDY =
            "if the object was changed by hand, put that change into the add-on; otherwise check the cluster's webhooks";

    private static final String MANAGER = "kha-dry-run";

    /** The field managers of people's tools. Any other counts as a controller, with which kha does not fight. */
    private static final String PEOPLE =
            "kubectl.*|k9s|oc|curl|dashboard|headlamp|Mozilla|node-fetch|OpenAPI-Generator|Swagger-Codegen";

    private final String path;
    private final JsonNode live;
    private final JsonNode wanted;
    private final ObjectNode patch;
    private final List<String> surplusKeys;

    /** An entry of managedFields, with those of its fields that are below some place. */
    private record Owner(String manager, String time, JsonNode fields) {
        boolean isPerson() {
            return manager.matches(PEOPLE);
        }

        boolean installs() {
            return manager.equals("helm") || manager.equals("kha");
        }
    }

    public ObjectChanges(String path, JsonNode wanted, JsonNode live) {
        this.path = path;
        this.live = live;
        this.wanted = wanted;
        var given = shallow(wanted).remove(List.of("apiVersion", "kind", "status"));
        given.set("metadata", shallow(wanted.path("metadata")).retain("labels", "annotations"));
        if (hasInstalledVersions()) {
            given.set("spec", shallow(wanted.path("spec")).without("versions"));
        }
        var data = isSecret() ? encoded(given.deepCopy(), _ -> true) : given;
        this.patch = differing(data, live);
        this.surplusKeys = live.path("data").properties().stream()
                .map(Map.Entry::getKey)
                .filter(key -> isSecret() && !data.path("data").has(key))
                .filter(key -> owners(live).stream()
                        .filter(owner -> owner.fields().path("f:data").has("f:" + key))
                        .map(Owner::manager)
                        .toList()
                        .equals(List.of("helm")))
                .toList();
    }

    private static ObjectNode shallow(JsonNode object) {
        return object instanceof ObjectNode fields ? JSON.createObjectNode().setAll(fields) : JSON.createObjectNode();
    }

    /** A CRD's versions are one field, which whoever changes anything in it takes from the add-on. So its schemas need no comparison. */
    private boolean hasInstalledVersions() {
        return path.startsWith("/apis/apiextensions.k8s.io/")
                && owners(live).stream()
                        .anyMatch(it ->
                                it.installs() && it.fields().path("f:spec").has("f:versions"));
    }

    /** Moves some values of a Secret's {@code stringData} to its {@code data}. */
    public static ObjectNode encoded(ObjectNode secret, Predicate<JsonNode> which) {
        if (secret.get("stringData") instanceof ObjectNode texts) {
            for (var text : texts.deepCopy().properties()) {
                if (which.test(text.getValue())) {
                    var bytes = texts.remove(text.getKey()).asString("").getBytes(StandardCharsets.UTF_8);
                    var data = secret.get("data") instanceof ObjectNode there ? there : secret.putObject("data");
                    data.put(text.getKey(), Base64.getEncoder().encodeToString(bytes));
                }
            }
            if (texts.isEmpty()) {
                secret.remove("stringData");
            }
        }
        return secret;
    }

    /** Whether a value has all that is given. It may have more, such as defaults. */
    public static boolean has(JsonNode live, JsonNode given) {
        if (given.isArray()) {
            return given.size() == live.size()
                    && IntStream.range(0, given.size()).allMatch(i -> has(live.path(i), given.path(i)));
        }
        return given.isContainer() || given.isNull()
                ? given.properties().stream().allMatch(field -> has(live.path(field.getKey()), field.getValue()))
                : asText(given).equals(asText(live))
                        || (live.isNumber() && given.asDouble(Double.NaN) == live.asDouble(0));
    }

    /** As little as possible, also of containers: a strategic merge would mix up their ports that have the same number. */
    private ObjectNode differing(JsonNode given, JsonNode there) {
        var part = JSON.createObjectNode();
        for (var field : given.properties()) {
            var key = field.getKey();
            var value = field.getValue();
            if (has(there.path(key), value)) {
                continue;
            }
            if (value.isObject()) {
                part.set(key, differing(value, there.path(key)));
            } else if (isStrategic() && key.matches("containers|initContainers")) {
                var list = part.putArray(key);
                for (var container : value) {
                    var name = JSON.createObjectNode().set("name", container.path("name"));
                    list.add(differing(container, ManagedFields.child(there.path(key), "k:" + name))
                            .setAll(name));
                }
            } else {
                part.set(key, value);
            }
        }
        return part;
    }

    private boolean isStrategic() {
        return Kinds.isStrategic(asText(live.path("apiVersion")));
    }

    private boolean isSecret() {
        return path.matches("/api/v1/namespaces/[^/]+/secrets/.*");
    }

    public String path() {
        return path;
    }

    public String contentType() {
        return isStrategic() ? "application/strategic-merge-patch+json" : "application/merge-patch+json";
    }

    /** Empty if the object plainly has all that its add-on gives. */
    public Optional<DryRun> dryRun() {
        return patch.isEmpty()
                ? Optional.empty()
                : Optional.of(new DryRun(path + "?fieldManager=" + MANAGER, contentType(), patch.toString()));
    }

    /** Asks for the dry runs of several objects together. */
    public static void ask(Collection<ObjectChanges> all, Seen api) {
        var runs = all.stream().flatMap(each -> each.dryRun().stream());
        LiveObjects.ask(runs.map(DryRun::read).toList(), api);
    }

    /** For the version that is installed: the fields that somebody has changed or removed by hand. */
    public List<String> byHand(Seen api) {
        return names(changed(api, patch.deepCopy()), (_, owners) -> areByHand(owners));
    }

    /** The same for those of several objects that have any. */
    public static <K> Map<K, List<String>> byHand(Map<K, ObjectChanges> all, Seen api) {
        var fields = new LinkedHashMap<K, List<String>>();
        all.forEach((object, it) -> fields.put(object, it.byHand(api)));
        fields.values().removeIf(List::isEmpty);
        return fields;
    }

    /** The patch that takes those back, and leaves what controllers have set. */
    public String takingBack(Seen api) {
        var body = patch.deepCopy();
        changed(api, body);
        surplusKeys.forEach(key -> body.withObject("/data").putNull(key));
        return body.toString();
    }

    /** The same as a whole object, for an apply. */
    public String applyingBack(Seen api) {
        var body = (ObjectNode) wanted.deepCopy();
        changed(api, body);
        return body.toString();
    }

    /** A line for each object that cannot be compared. */
    public static <K> List<String> untold(Map<K, ObjectChanges> all, Function<K, String> name, Seen api) {
        var lines = new ArrayList<String>();
        all.forEach((key, it) ->
                it.untold(api).ifPresent(why -> lines.add(Shown.plain(name.apply(key) + " may differ, but " + why))));
        return lines;
    }

    /** Why the API does not tell what differs; empty if it does. */
    private Optional<String> untold(Seen api) {
        return dryRun().flatMap(run -> run.failure(api));
    }

    /** Whether a Secret has keys from Helm that its chart no longer gives. Helm cannot remove those that came as {@code stringData}. */
    public boolean hasSurplusKeys() {
        return !surplusKeys.isEmpty();
    }

    /**
     * For a new version: the changes by hand that it overwrites.
     *
     * @param known what {@link #byHand} gives for the installed version. Without it, a field that was removed looks like a new one
     */
    public List<String> overwritten(Collection<String> known, Seen api) {
        return overwritten(known, !known.isEmpty(), (name, _) -> known.contains(name), api);
    }

    /** The same for a manifest, of whose installed version only the marks are known. */
    public List<String> overwrittenByMarks(List<FieldMarks.Field> removed, Seen api) {
        var names = removed.stream().map(it -> name(it.name())).toList();
        var sure = removed.stream()
                .filter(it -> !it.blank())
                .map(it -> name(it.name()))
                .distinct()
                .toList();
        return overwritten(
                sure,
                !removed.isEmpty(),
                (name, owners) -> owners.isEmpty() && names.contains(name.replaceAll("\\[.*?]", "[]")),
                api);
    }

    /** @param sure what is named if the API refuses the dry run */
    private List<String> overwritten(
            Collection<String> sure, boolean any, BiPredicate<String, List<Owner>> known, Seen api) {
        boolean edited = owners(live).stream().anyMatch(this::isEdit);
        if (!any && !edited) {
            return List.of();
        }
        if (untold(api).isPresent()) {
            return sure.isEmpty() && edited ? List.of("any field that the add-on sets") : List.copyOf(sure);
        }
        return names(
                changed(api, patch.deepCopy()),
                known.or((_, owners) -> !owners.isEmpty() && owners.stream().allMatch(this::isEdit)));
    }

    /** Whether this is a person's tool that has written the object since its add-on last did. */
    private boolean isEdit(Owner owner) {
        var installed = owners(live).stream().filter(Owner::installs).toList();
        return owner.isPerson()
                && !installed.isEmpty()
                && installed.stream().allMatch(other -> other.time().compareTo(owner.time()) <= 0);
    }

    /** A field that was removed has no owner. */
    private static boolean areByHand(List<Owner> owners) {
        return owners.stream().allMatch(Owner::isPerson);
    }

    /** Even the keys of a Secret may tell. */
    private String name(String field) {
        return isSecret() ? field.replaceFirst("^data\\..*", "data") : field;
    }

    private List<String> names(Map<String, List<Owner>> changed, BiPredicate<String, List<Owner>> chosen) {
        return changed.entrySet().stream()
                .filter(field -> chosen.test(name(field.getKey()), field.getValue()))
                .map(field -> name(field.getKey()))
                .distinct()
                .toList();
    }

    /** The fields that the patch changes, with their present owners. The body gets the values of controllers. */
    private Map<String, List<Owner>> changed(Seen api, ObjectNode body) {
        var changed = new LinkedHashMap<String, List<Owner>>();
        dryRun().map(run -> run.answer(api)).filter(ApiAnswer::found).ifPresent(answer -> {
            var after = orMissing(answer.body());
            // The dry run owns what it sets. What it empties has only its present owner.
            Stream.concat(
                            owners(after).stream()
                                    .filter(owner -> owner.manager().equals(MANAGER)),
                            owners(live).stream())
                    .forEach(owner -> collect(owner.fields(), "", List.of(live, after, body), owners(live), changed));
        });
        return changed;
    }

    /** @param values this place in the object, in the dry run's result, and in the body */
    private void collect(
            JsonNode fields, String place, List<JsonNode> values, List<Owner> above, Map<String, List<Owner>> into) {
        for (var field : fields.properties()) {
            var key = field.getKey();
            var below = values.stream()
                    .map(value -> ManagedFields.child(value, key))
                    .toList();
            var before = below.get(0);
            // Operators write their objects back without empty values.
            boolean omitted = before.isMissingNode() && !isStrategic() && isBlank(below.get(1));
            if (before.equals(below.get(1)) || below.get(2).isMissingNode() || omitted) {
                continue;
            }
            var owners = above.stream()
                    .filter(owner -> owner.fields().has(key))
                    .map(owner -> new Owner(
                            owner.manager(), owner.time(), owner.fields().path(key)))
                    .toList();
            var name = ManagedFields.name(place, key);
            if (!field.getValue().isEmpty() && !before.isMissingNode()) {
                collect(field.getValue(), name, below, owners, into);
                continue;
            }
            into.put(name, owners);
            if (!areByHand(owners) && !before.isMissingNode() && values.get(2) instanceof ObjectNode body) {
                body.set(key.substring(2), before);
            }
        }
    }

    static boolean isBlank(JsonNode value) {
        return value.isContainer()
                ? Lists.stream(value).allMatch(ObjectChanges::isBlank)
                : asText(value).matches("|false|0");
    }

    private static List<Owner> owners(JsonNode object) {
        return Lists.stream(object.at("/metadata/managedFields"))
                .map(entry ->
                        new Owner(asText(entry.path("manager")), asText(entry.path("time")), entry.path("fieldsV1")))
                .toList();
    }

    /** The loss of changes by hand. */
    public static Loss loss(ObjectName object, List<String> fields, String step, String unless) {
        var what = "the manual change of " + Shown.plain(Lists.few(fields)) + " is reverted"
                + (unless.isEmpty() ? "; to keep it, put it into the add-on" : ", unless " + unless);
        return object.loss(Loss.CHANGE_BY_HAND, step, what);
    }
}
