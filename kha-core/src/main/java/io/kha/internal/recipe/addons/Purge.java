package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Problem;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.model.Charts;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.ClusterApi;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the names in {@code purge} and {@code keep} against the add-ons that the cluster has. */
public final class Purge {
    private Purge() {}

    static List<Read<?>> reads(Cluster cluster) {
        return cluster.addons().purged().isEmpty() && cluster.addons().kept().isEmpty()
                ? List.of()
                : List.of(Revision.ALL, FoundAddons.RECORDS);
    }

    /** Warns of names that the cluster does not know. No error, because every name is unknown after its purge. Reads nothing itself. */
    public static List<Problem> warnings(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var warnings = new ArrayList<Problem>();
        if (!Trait.PURGES.isIn(plan.recipe()) || reads(cluster).isEmpty() || !fleet.answers(Fleet.API)) {
            return warnings;
        }
        try {
            var names = FoundAddons.names(fleet.seen(Fleet.API), Charts.arePossible(cluster.kubernetes()));
            new TreeMap<>(Map.of(
                            "keep",
                            cluster.addons().kept(),
                            "purge",
                            cluster.addons().purged()))
                    .forEach((key, given) -> given.stream()
                            .filter(name -> !names.contains(name))
                            .forEach(name -> warnings.add(Problem.warning(
                                    "addons." + key,
                                    "the cluster has no add-on " + name + "; it has "
                                            + (names.isEmpty() ? "none" : String.join(", ", names)),
                                    "correct the name before you apply; if the add-on is gone, remove it from "
                                            + key))));
        } catch (UnknownRead u) {
            warnings.add(Problem.warning(
                    "addons",
                    "the names in keep and purge are not checked: " + u.getMessage(),
                    "plan again when the API answers"));
        }
        return warnings;
    }

    /** Refuses to delete a CRD that an add-on which stays has too, or has objects of. */
    static Decision decision(Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.addons().purged().isEmpty()) {
            return Decision.satisfied();
        }
        var dropped = ChartsRemoved.dropped(fleet);
        var ofCharts = Revision.in(fleet, Revision.ALL).stream()
                .filter(revision -> dropped.stream().noneMatch(revision::isSameRelease))
                .flatMap(revision -> Stream.concat(revision.objects(), revision.definitions())
                        .map(object -> Map.entry(revision.name(), object)))
                .toList();
        var ofManifests = manifests(fleet);
        var all = Lists.concat(ofCharts, ofManifests);
        var lines = new ArrayList<String>();
        for (var last : dropped) {
            ChartsRemoved.purged(last, fleet).stream()
                    .filter(object -> object.kind().equals(ObjectName.DEFINITION))
                    .forEach(object -> lines.addAll(used(object.name(), last.name(), all, fleet)));
        }
        // A CRD that moves to other manifests stays. What manifests need of each other is checked where their objects
        // are deleted.
        FoundAddons.objects(fleet.seen(Fleet.API))
                .filter(noted -> cluster.addons().purged().contains(noted.addon())
                        && noted.kind().equals(ObjectName.DEFINITION))
                .filter(noted -> ofManifests.stream()
                        .noneMatch(other ->
                                isDefinition(other.getValue(), object(noted).name())))
                .forEach(noted -> lines.addAll(used(object(noted).name(), noted.addon(), ofCharts, fleet)));
        return lines.isEmpty()
                ? Decision.satisfied()
                : Decision.refused(
                        "addons.purge",
                        "a CustomResourceDefinition would be deleted with all objects of its kind, but "
                                + String.join("; ", lines),
                        "take its add-on out of purge; or first apply a definition in which nothing else uses the kind");
    }

    /** The objects of the definition's manifests as these have them, each with its owner. */
    static Stream<Map.Entry<String, JsonNode>> documents(Cluster cluster) {
        var texts = new TreeMap<>(Map.of(
                "the pods' network", cluster.network().manifest().orElse(""),
                "the cloud's controller", ClusterApi.cloudManifest(cluster)));
        var namespaces = new HashMap<String, String>();
        for (var given : AllAddons.manifests(cluster)) {
            texts.put(given.name(), given.text());
            namespaces.put(given.name(), given.namespace());
        }
        return texts.entrySet().stream().flatMap(text -> placed(
                        YamlTrees.ifReadable(text.getValue()).stream().flatMap(ObjectName::unlisted),
                        namespaces.getOrDefault(text.getKey(), "default"))
                .map(object -> Map.entry(text.getKey(), object)));
    }

    /** Manifests with a namespace have that as an object too. */
    private static Stream<JsonNode> placed(Stream<JsonNode> objects, String namespace) {
        if (namespace.equals("default")) {
            return objects;
        }
        JsonNode own = JSON.valueToTree(
                Map.of("apiVersion", "v1", "kind", ObjectName.NAMESPACE, "metadata", Map.of("name", namespace)));
        return Stream.concat(Stream.of(own), objects.map(object -> {
            JsonNode copy = object.deepCopy();
            if (copy.path("metadata") instanceof ObjectNode metadata
                    && metadata.path("namespace").asText("").isEmpty()) {
                metadata.put("namespace", namespace);
            }
            return copy;
        }));
    }

    /** The objects of the definition's manifests and of those that it keeps, each with its owner. */
    private static List<Map.Entry<String, ObjectName>> manifests(Fleet fleet) {
        var cluster = fleet.cluster();
        var all = new ArrayList<Map.Entry<String, ObjectName>>();
        documents(cluster)
                .forEach(each -> all.add(Map.entry(each.getKey(), ObjectName.of(each.getValue(), "default"))));
        FoundAddons.objects(PlannedFleet.advisory(fleet).seen(Fleet.API))
                .filter(noted -> cluster.addons().kept().contains(noted.addon()))
                .forEach(noted -> all.add(Map.entry(noted.addon(), object(noted))));
        return all;
    }

    static List<ObjectName> objects(Fleet fleet) {
        return manifests(fleet).stream().map(Map.Entry::getValue).toList();
    }

    /** Whether a namespace is an add-on's own, or has objects of its manifests. */
    public static boolean usesNamespace(Addon addon, String namespace, Fleet fleet) {
        return addon.namespace().equals(namespace)
                || manifests(fleet).stream()
                        .anyMatch(object -> object.getKey().equals(addon.name())
                                && object.getValue().namespace().equals(namespace));
    }

    static ObjectName object(FoundAddons.Noted noted) {
        var path = noted.path();
        return new ObjectName(
                path.replaceFirst("^/(?:api|apis(?=/))/((?:[^/]+/)?v\\d[^/]*)/.*", "$1"),
                noted.kind(),
                path.replaceFirst("^.*?/namespaces/([^/]+)/.*|.*", "$1"),
                path.substring(path.lastIndexOf('/') + 1));
    }

    private static boolean isDefinition(ObjectName object, String name) {
        return object.kind().equals(ObjectName.DEFINITION) && object.name().equals(name);
    }

    /** A line if some of these objects need a CRD. Its name has the group and the plural, and the API tells the plural's kind. */
    private static List<String> used(
            String definition, String addon, List<Map.Entry<String, ObjectName>> objects, Fleet fleet) {
        var group = definition.replaceFirst("^[^.]*\\.", "") + "/";
        var lists = objects.stream()
                .map(object -> object.getValue().apiVersion())
                .filter(version -> version.startsWith(group))
                .distinct()
                .map(version -> new Read.Api("/apis/" + version))
                .toList();
        LiveObjects.ask(lists, fleet.seen(Fleet.API));
        var kinds = lists.stream()
                .flatMap(list -> ApiLists.object(fleet, list).stream())
                .<JsonNode>flatMap(list -> Lists.stream(list.path("resources")))
                .filter(resource -> definition.startsWith(resource.path("name").asText() + "."))
                .map(resource -> resource.path("kind").asText())
                .toList();
        var users = objects.stream()
                .filter(each -> isDefinition(each.getValue(), definition)
                        || (each.getValue().apiVersion().startsWith(group)
                                && kinds.contains(each.getValue().kind())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        return users.isEmpty()
                ? List.of()
                : List.of(definition + " of " + addon + " is used by " + String.join(", ", users));
    }
}
