package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The name of an object.
 *
 * @param namespace ignored for a cluster-scoped kind; a chart's object that names none has its release's
 */
public record ObjectName(String apiVersion, String kind, String namespace, String name) {
    public static final String CLAIM = "PersistentVolumeClaim";
    public static final String NAMESPACE = "Namespace";
    public static final String DEFINITION = "CustomResourceDefinition";
    static final Set<String> WITH_DATA = Set.of(CLAIM, NAMESPACE, DEFINITION, "PersistentVolume");

    public static ObjectName of(JsonNode object, String defaultNamespace) {
        var namespace = object.at("/metadata/namespace").asString("");
        return new ObjectName(
                asText(object.path("apiVersion")),
                asText(object.path("kind")),
                namespace.isEmpty() ? defaultNamespace : namespace,
                asText(object.at("/metadata/name")));
    }

    /** Stands for a chart's release, which lives in its namespace like an object. */
    public static ObjectName release(Chart chart) {
        return new ObjectName("", "Release", chart.namespace(), chart.name());
    }

    /** The objects of a document: its items if it is a list, otherwise itself. */
    public static Stream<JsonNode> unlisted(JsonNode document) {
        return asText(document.path("kind")).endsWith("List") && document.has("items")
                ? Lists.stream(document.path("items"))
                : Stream.of(document);
    }

    public static Map<ObjectName, JsonNode> index(Stream<JsonNode> objects, String defaultNamespace) {
        var index = new LinkedHashMap<ObjectName, JsonNode>();
        objects.forEach(object -> index.put(of(object, defaultNamespace), object));
        return index;
    }

    /** Those of the objects that exist, as the API has them. */
    public static Map<ObjectName, JsonNode> live(Collection<ObjectName> objects, Fleet fleet) {
        return new LiveObjects(fleet.seen(Fleet.API)).of(objects);
    }

    /** Where the API has the objects, if it serves their kinds. */
    public static Map<ObjectName, Read.Api> paths(Collection<ObjectName> objects, Fleet fleet) {
        return new LiveObjects(fleet.seen(Fleet.API)).paths(objects);
    }

    /** The objects that are among the others. Only the API knows whether a kind belongs to namespaces, so it is asked where that decides. */
    public static Set<ObjectName> among(Collection<ObjectName> objects, Collection<ObjectName> others, Fleet fleet) {
        var byName = others.stream().collect(Collectors.groupingBy(other -> other.kind + "/" + other.name));
        var among = new LinkedHashSet<ObjectName>();
        var doubtful = new LinkedHashMap<ObjectName, List<ObjectName>>();
        for (var object : objects) {
            var alike = byName.getOrDefault(object.kind + "/" + object.name, List.of());
            if (alike.stream().anyMatch(object::isSurely)) {
                among.add(object);
            } else if (!alike.isEmpty()) {
                doubtful.put(object, alike);
            }
        }
        var live = live(
                Lists.concat(
                        doubtful.keySet(),
                        doubtful.values().stream().flatMap(List::stream).toList()),
                fleet);
        doubtful.forEach((object, alike) -> {
            var own = live.get(object);
            if (own != null
                    && alike.stream()
                            .flatMap(other -> Stream.ofNullable(live.get(other)))
                            .map(LiveObjects::uid)
                            .anyMatch(LiveObjects.uid(own)::equals)) {
                among.add(object);
            }
        });
        return among;
    }

    /** An object that is known to belong to no namespace has an empty one. */
    private boolean isSurely(ObjectName other) {
        return group().equals(other.group())
                && (namespace.equals(other.namespace) || namespace.isEmpty() || other.namespace.isEmpty());
    }

    public static List<ObjectName> without(Collection<ObjectName> objects, Collection<ObjectName> others, Fleet fleet) {
        var among = among(objects, others, fleet);
        return objects.stream().filter(object -> !among.contains(object)).toList();
    }

    public String group() {
        return Kinds.group(apiVersion);
    }

    public boolean isCrd() {
        return kind.equals(DEFINITION);
    }

    public boolean isNamespace() {
        return kind.equals(NAMESPACE);
    }

    public Loss loss(String kindOfLoss, String step, String what) {
        return Loss.of(kindOfLoss, Fleet.API.name(), toString(), step, what);
    }

    /** Whether data would go with the object, which is why it is only deleted when asked. */
    public boolean holdsData() {
        return WITH_DATA.contains(kind) && Kinds.isOwn(apiVersion);
    }

    /** The form that the script {@code helm-objects} takes. */
    public String argument() {
        return namespace + "/" + kind + (group().isEmpty() ? "" : "." + group()) + "/" + name;
    }

    @Override
    public String toString() {
        return (namespace.isEmpty() ? "" : namespace + "/") + kind + "/" + name;
    }
}
