package io.kha.k8s.internal.cluster;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.Kinds;
import io.kha.internal.render.ApiManifests;
import io.kha.internal.step.AllAddons;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ManifestText;
import io.kha.k8s.internal.objects.NodeAddresses;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/** The objects of a definition's manifests, by their add-ons. */
final class AddonObjects {
    /** Keeps the objects while their definition is in use: every step asks for them many times, and manifests may have several MB. */
    static final class Cache {
        private final Map<Cluster, AddonObjects> known = Collections.synchronizedMap(new WeakHashMap<>());

        AddonObjects of(Cluster cluster) {
            return known.computeIfAbsent(cluster, AddonObjects::new);
        }
    }

    /**
     * An object of an add-on.
     *
     * @param assumed where the object is, unless the API says otherwise
     * @param foreign whether neither Kubernetes nor a manifest of the definition defines its kind, so that the API has to be asked
     */
    record Item(Doc object, Desired assumed, boolean foreign) {
        String kind() {
            return object.kind();
        }

        String apiVersion() {
            return object.text("apiVersion");
        }

        /** The path of the API's list of the kinds in its group. */
        String discovery() {
            return "/apis/" + apiVersion();
        }

        /** Whether the API is known to lack its kind. */
        boolean isUnknownTo(Seen api) {
            return foreign && Records.ifKnown(() -> served(api).isEmpty()).orElse(false);
        }

        /** Whether only the API can tell if it belongs to a namespace. */
        boolean hasOpenScope() {
            return foreign
                    && !kind().startsWith("Cluster")
                    && Doc.parse(assumed.body()).namespace().isEmpty();
        }

        /** Where else it may be, as long as the API has not told. */
        Optional<Desired> otherScope(Seen api) {
            if (!hasOpenScope()
                    || Records.ifKnown(() -> served(api).isPresent()).orElse(false)) {
                return Optional.empty();
            }
            var guess = Kinds.assumed(object);
            var other = assumed.at(object, new Kinds.Resource(guess.plural(), !guess.namespaced()));
            return Optional.of(other.named(other.name()
                    + (guess.namespaced() ? ", if it is cluster-scoped" : " in default, if it is namespaced")));
        }

        private Optional<Kinds.Resource> served(Seen api) {
            return Doc.object(api, discovery()).flatMap(list -> Kinds.served(list, kind()));
        }

        /** What can be read of it without knowing the API's kinds. */
        String firstRead() {
            return foreign ? discovery() : assumed.path();
        }

        Desired in(Seen api) {
            return !foreign
                    ? assumed
                    : Records.ifKnown(() -> served(api))
                            .flatMap(resource -> resource)
                            .map(resource -> assumed.at(object, resource))
                            .orElse(assumed);
        }
    }

    private final Map<String, List<Item>> items = new LinkedHashMap<>();
    private final Map<String, Decision> refusals = new HashMap<>();
    private final List<Installed> others = new ArrayList<>();

    private AddonObjects(Cluster cluster) {
        var parsed = new LinkedHashMap<String, List<Doc>>();
        for (var addon : AllAddons.manifests(cluster)) {
            try {
                parsed.put(addon.name(), ManifestText.objects(ApiManifests.addon(addon, cluster)));
            } catch (KhaException e) {
                refuse(addon.name(), String.valueOf(e.getMessage()), "correct the manifest");
            }
        }
        var owners = new HashMap<String, Map.Entry<String, Desired>>();
        var own = new ArrayList<Doc>();
        Stream.of(
                        Map.entry("the pod network", ApiManifests.network(cluster)),
                        Map.entry("the cloud controller manager", ApiManifests.cloudController(cluster)),
                        Map.entry("kha's own manifest", cluster.binaries().isPresent() ? Addons.manifest(cluster) : ""))
                .filter(manifest -> !manifest.getValue().isEmpty())
                .forEach(manifest -> Desired.of(manifest.getValue()).forEach(desired -> {
                    others.add(new Installed(manifest.getKey(), desired.object().kind(), desired.path()));
                    own.add(Doc.parse(desired.body()));
                    owners.put(Kinds.identity(desired.path()), Map.entry(manifest.getKey(), desired));
                }));
        parsed.values().forEach(own::addAll);
        var kinds = new Kinds(own);
        for (var addon : AllAddons.manifests(cluster)) {
            var objects = parsed.get(addon.name());
            if (objects != null) {
                var all = Lists.concat(namespace(addon.namespace(), own), objects);
                items.put(addon.name(), checked(addon.name(), addon.namespace(), all, kinds, owners));
            }
        }
        addNodeAddresses(cluster);
    }

    private void addNodeAddresses(Cluster cluster) {
        var names = cluster.network().addons().stream().map(Addon::name).toList();
        var addresses = new NodeAddresses(
                names.stream()
                        .flatMap(name -> of(name).stream())
                        .map(Item::assumed)
                        .toList(),
                cluster.masters().getFirst().address().contains(":"),
                true);
        names.forEach(name -> items.computeIfPresent(
                name,
                (_, all) -> all.stream()
                        .map(item -> addresses
                                .added(item.assumed())
                                .map(added -> new Item(
                                        item.object(),
                                        added.named(item.assumed().name()),
                                        item.foreign()))
                                .orElse(item))
                        .toList()));
    }

    /** An add-on's namespace is one of its objects: as a manifest has it, or bare. Not if Kubernetes or the network makes it. */
    private List<Doc> namespace(String name, List<Doc> all) {
        var object = all.stream()
                .filter(each -> each.kind().equals("Namespace") && each.name().equals(name))
                .findFirst()
                .orElseGet(() -> Doc.parse(
                        "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"" + name + "\"}}"));
        return Set.of("default", "kube-node-lease", "kube-public", "kube-system")
                                .contains(name)
                        || others.stream().anyMatch(other -> other.path().equals("/api/v1/namespaces/" + name))
                ? List.of()
                : List.of(object);
    }

    /** For its path. Its body stays as it is written, because the kind may turn out to belong to no namespace. */
    private static Doc placed(Doc object, String namespace) {
        if (namespace.equals("default") || !object.namespace().isEmpty()) {
            return object;
        }
        var copy = object.copy();
        copy.edit("metadata").put("namespace", namespace);
        return copy;
    }

    private List<Item> checked(
            String addon,
            String namespace,
            List<Doc> objects,
            Kinds kinds,
            Map<String, Map.Entry<String, Desired>> owners) {
        var all = new LinkedHashMap<String, Item>();
        for (var object : objects) {
            if (!Kinds.hasPath(object)) {
                refuse(
                        addon,
                        "the apiVersion, kind, namespace or name of the object " + Doc.of(object.name())
                                + " has a form that kha cannot use",
                        "correct the manifest");
                continue;
            }
            var known = kinds.known(object);
            var placed = placed(object, namespace);
            var resource = known.orElseGet(() -> Kinds.assumed(object.kind().startsWith("Cluster") ? object : placed));
            var digested = Desired.digested(object, kinds, resource);
            var desired = placed.equals(object) ? digested : digested.at(placed, resource);
            var identity = Kinds.identity(desired.path());
            var first = owners.putIfAbsent(identity, Map.entry("the add-on " + addon, desired));
            if (first != null && !first.getValue().digest().equals(desired.digest())) {
                refuse(
                        addon,
                        first.getKey() + " already defines " + desired.name() + ", with different content",
                        "keep only one of the two, or make them equal");
            } else {
                all.put(identity, new Item(placed, desired, known.isEmpty()));
            }
        }
        return List.copyOf(all.values());
    }

    private void refuse(String addon, String what, String remedy) {
        refusals.putIfAbsent(addon, Decision.refused("add-on " + addon, what, remedy));
    }

    /** Why an add-on cannot be installed. */
    Optional<Decision> refusal(String addon) {
        return Optional.ofNullable(refusals.get(addon));
    }

    /** Whether all objects are known. If not, the plan has an error. */
    boolean isWhole() {
        return refusals.isEmpty();
    }

    /** An add-on's objects, in an order that works. */
    List<Item> of(String addon) {
        return items.getOrDefault(addon, List.of());
    }

    /** The same where the API has them. */
    List<Desired> in(String addon, Seen api) {
        return of(addon).stream().map(item -> item.in(api)).toList();
    }

    /** The objects of the pods' network, of the cloud's controller, and kha's own. */
    List<Installed> others() {
        return Collections.unmodifiableList(others);
    }

    /** The paths that tell where the objects of all add-ons are. */
    List<String> discovery() {
        return all().filter(Item::foreign).map(Item::discovery).distinct().toList();
    }

    Stream<Item> all() {
        return items.values().stream().flatMap(List::stream);
    }

    /** Whether an add-on may mean this object, in a version that the API does not have yet. */
    boolean mayMean(Installed installed, Seen api) {
        return all().anyMatch(item -> item.kind().equals(installed.kind())
                && item.object().name().equals(installed.object().name())
                && item.isUnknownTo(api));
    }

    /** The lines that the record needs for the objects of all add-ons, by the objects' identities. */
    Map<String, Installed> wanted(Seen api) {
        var wanted = new LinkedHashMap<String, Installed>();
        items.forEach((addon, all) -> all.stream()
                .map(item -> new Installed(addon, item.kind(), item.in(api).path()))
                .forEach(each -> wanted.putIfAbsent(each.identity(), each)));
        return wanted;
    }
}
