package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.model.Charts;
import io.kha.internal.objects.Deletion;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.ApiManifests;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.ParseCache;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Holds the names in {@code purge} and {@code keep} against the add-ons that the cluster has. */
public final class Purge {
    private static final String LATE =
            ". A chart that was dropped without purge has left its PVCs, CRDs and namespace: delete them with kubectl";

    private Purge() {}

    static List<Read<?>> reads(Cluster cluster) {
        return cluster.addons().purged().isEmpty() && cluster.addons().kept().isEmpty()
                ? List.of()
                : List.of(Revision.ALL, FoundAddons.RECORDS);
    }

    /** Warns of names that the cluster does not know. No error, because every name is unknown after its purge. Reads nothing itself. */
    public static List<Diagnostic> warnings(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var warnings = new ArrayList<Diagnostic>();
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
                            .forEach(name -> warnings.add(Diagnostic.warning(
                                    "addons." + key,
                                    "the cluster has no add-on " + name + "; it has "
                                            + (names.isEmpty() ? "none" : String.join(", ", names)),
                                    "correct the name before you apply; if the add-on is gone, remove it from " + key
                                            + (key.equals("purge") ? LATE : "")))));
        } catch (UnknownRead u) {
            warnings.add(Retry.after(Diagnostic.warning(
                    "addons",
                    "the names in keep and purge are not checked: " + u.getMessage(),
                    "plan again when the API answers")));
        }
        return warnings;
    }

    static boolean includes(String addon, Fleet fleet) {
        return fleet.cluster().addons().purged().contains(addon);
    }

    /** The objects with data that are deleted with purged releases, each with its release's name. */
    static Map<ObjectName, String> ofCharts(Fleet fleet) {
        var now = fleet.advisory();
        var purged = new LinkedHashMap<ObjectName, String>();
        for (var last : ChartsRemoved.dropped(fleet)) {
            if (includes(last.name(), fleet)) {
                var own = new ObjectName("v1", ObjectName.NAMESPACE, last.namespace(), last.namespace());
                var claims = last.documents()
                        .flatMap(set -> Deletion.claimsOf(set, last.namespace(), _ -> true, now.seen(Fleet.API)))
                        .map(Doc::new)
                        .map(claim -> new ObjectName("v1", ObjectName.CLAIM, claim.namespace(), claim.name()));
                Stream.of(last.objects(), last.definitions(), claims, Stream.of(own))
                        .flatMap(objects -> objects)
                        .filter(ObjectName::holdsData)
                        .filter(it -> !it.isNamespace() || !isNeeded(it.name(), fleet))
                        .forEach(object -> purged.put(object, last.name()));
            }
        }
        if (!purged.isEmpty()) {
            var wanted = objects(fleet).stream().filter(it -> !it.isCrd()); // these are refused instead
            purged.keySet().removeAll(ObjectName.among(purged.keySet(), wanted.toList(), now));
        }
        return purged;
    }

    /** Whether a namespace is Kubernetes' own, the definition has something in it, or a release that is not purged leaves its data there. */
    private static boolean isNeeded(String namespace, Fleet fleet) {
        return Deletion.sparesNamespace(namespace)
                || Charts.of(fleet.cluster()).stream().map(Addon::namespace).anyMatch(namespace::equals)
                || Revision.in(fleet, Revision.ALL).stream()
                        .anyMatch(other -> other.namespace().equals(namespace) && !includes(other.name(), fleet))
                || objects(fleet).stream().map(ObjectName::namespace).anyMatch(namespace::equals);
    }

    /** The CRDs of purged manifests, each with its add-on. One that moves to other manifests stays. */
    static Map<ObjectName, String> crdsOfManifests(Fleet now) {
        var crds = new LinkedHashMap<ObjectName, String>();
        FoundAddons.objects(now.seen(Fleet.API))
                .filter(noted -> includes(noted.addon(), now) && noted.object().isCrd())
                .forEach(noted -> crds.put(noted.object(), noted.addon()));
        crds.keySet().removeAll(ObjectName.among(crds.keySet(), objects(now), now));
        return crds;
    }

    /** Refuses to delete a CRD that an add-on which stays has too, or has objects of. */
    static Decision decision(Fleet fleet) {
        if (fleet.cluster().addons().purged().isEmpty()) {
            return Decision.satisfied();
        }
        var dropped = ChartsRemoved.dropped(fleet);
        var ofCharts = Revision.in(fleet, Revision.ALL).stream()
                .filter(revision -> dropped.stream().noneMatch(revision::isSameRelease))
                .flatMap(revision -> Stream.concat(revision.objects(), revision.definitions())
                        .map(object -> Map.entry(revision.name(), object)))
                .toList();
        // What manifests need of each other is checked where their objects are deleted.
        var lines = Lists.concat(
                used(ofCharts(fleet), Lists.concat(ofCharts, manifests(fleet)), fleet),
                used(crdsOfManifests(fleet), ofCharts, fleet));
        return lines.isEmpty()
                ? Decision.satisfied()
                : Decision.refused(
                        "addons.purge",
                        "a CRD would be deleted with all its custom resources, but " + String.join("; ", lines),
                        "remove the CRD's add-on from purge; or first apply a definition in which nothing else uses the CRD");
    }

    /** The objects of the definition's manifests as these have them, by their owners. Manifests have their namespace as an object too. */
    static Map<String, Map<ObjectName, JsonNode>> documents(Fleet fleet) {
        var cluster = fleet.cluster();
        var all = new TreeMap<>(Map.of(
                "the pod network", indexed(cluster.network().manifest().orElse(""), "default", fleet),
                "the cloud controller manager", indexed(ApiManifests.cloudController(cluster), "default", fleet)));
        AllAddons.manifests(cluster).forEach(it -> all.put(it.name(), indexed(it.text(), it.namespace(), fleet)));
        return all;
    }

    private static Map<ObjectName, JsonNode> indexed(String text, String namespace, Fleet fleet) {
        return ParseCache.get(fleet.seen(Fleet.API), List.of(Purge.class, text, namespace), text, _ -> {
            var documents = YamlTrees.ifReadable(text).stream().flatMap(ObjectName::unlisted);
            var all = ObjectName.index(documents, namespace);
            all.replaceAll(
                    (name, document) -> name.isCrd() ? JSON.missingNode() : document); // large, and always spared
            if (!namespace.equals("default")) {
                all.putIfAbsent(new ObjectName("v1", ObjectName.NAMESPACE, namespace, namespace), JSON.missingNode());
            }
            return all;
        });
    }

    /** The objects of the definition's manifests and of those that it keeps, each with its owner. */
    private static List<Map.Entry<String, ObjectName>> manifests(Fleet fleet) {
        var cluster = fleet.cluster();
        var all = new ArrayList<Map.Entry<String, ObjectName>>();
        documents(fleet).forEach((addon, own) -> own.keySet().forEach(it -> all.add(Map.entry(addon, it))));
        FoundAddons.objects(fleet.advisory().seen(Fleet.API))
                .filter(noted -> cluster.addons().kept().contains(noted.addon()))
                .forEach(noted -> all.add(Map.entry(noted.addon(), noted.object())));
        return all;
    }

    static List<ObjectName> objects(Fleet fleet) {
        return fleet.cached(
                Purge.class,
                () -> manifests(fleet).stream().map(Map.Entry::getValue).toList());
    }

    /** Whether a namespace is an add-on's own, or has objects of its manifests. */
    public static boolean usesNamespace(Addon addon, String namespace, Fleet fleet) {
        return addon.namespace().equals(namespace)
                || manifests(fleet).stream()
                        .anyMatch(object -> object.getKey().equals(addon.name())
                                && object.getValue().namespace().equals(namespace));
    }

    /** A line for each purged CRD that some of the staying objects need. */
    private static List<String> used(
            Map<ObjectName, String> purged, List<Map.Entry<String, ObjectName>> staying, Fleet fleet) {
        var lines = new ArrayList<String>();
        var crds = purged.keySet().stream().filter(ObjectName::isCrd).toList();
        ObjectName.live(crds, fleet).forEach((crd, live) -> {
            var held = Deletion.holds(live);
            var names = staying.stream()
                    .filter(each -> held.test(each.getValue()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!names.isEmpty()) {
                lines.add(crd.name() + " of " + purged.get(crd) + " is used by " + String.join(", ", names));
            }
        });
        return lines;
    }
}
