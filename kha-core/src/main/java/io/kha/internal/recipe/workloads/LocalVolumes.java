package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the claimed local and hostPath PersistentVolumes whose data is on some nodes. */
final class LocalVolumes {
    static final Read.Api ALL = new Read.Api("/api/v1/persistentvolumes");

    private final Fleet fleet;
    private final Map<String, JsonNode> nodes = new TreeMap<>();

    /** The nodes by their names and the values of their labels, so that a volume is not compared with every node. */
    private final Map<String, Set<String>> byValue = new HashMap<>();

    /** The nodes on which pods use a claim, by {@code namespace/name}. */
    private final Map<String, Set<String>> byClaim = new HashMap<>();

    LocalVolumes(Fleet fleet, List<Host> hosts, Function<String, List<JsonNode>> pods) {
        this.fleet = fleet;
        for (var host : hosts) {
            var name = host.name();
            ApiLists.object(fleet, ApiLists.node(host)).ifPresent(node -> {
                nodes.put(name, node);
                index(byValue, name, name);
                node.at("/metadata/labels").forEach(value -> index(byValue, asText(value), name));
                for (var pod : pods.apply(name)) {
                    claims(pod).forEach(claim -> index(byClaim, claim, name));
                }
            });
        }
    }

    private static void index(Map<String, Set<String>> index, String key, String node) {
        index.computeIfAbsent(key, _ -> new TreeSet<>()).add(node);
    }

    /** The claims of a pod, as {@code namespace/name}. */
    static Stream<String> claims(JsonNode pod) {
        return findTexts(pod.at("/spec/volumes"), "claimName").stream()
                .map(claim -> asText(pod.at("/metadata/namespace")) + "/" + claim);
    }

    /** The claims that lose their data. */
    Set<String> claims() {
        return lost().stream().map(Lost::claim).collect(Collectors.toSet());
    }

    List<Loss> losses(String step) {
        return lost().stream()
                .map(lost -> Loss.of(
                        Loss.VOLUME,
                        lost.node(),
                        lost.volume(),
                        step,
                        "the PVC " + lost.claim() + " loses the data that it has in " + lost.path() + " on this node"))
                .toList();
    }

    private record Lost(String node, String volume, String claim, String path) {}

    /** @param terms those of its node affinity */
    record Claimed(String name, String claim, String path, JsonNode terms) {}

    static List<Claimed> claimed(Fleet fleet) {
        return fleet.cached(
                ALL,
                () -> ApiLists.items(fleet, ALL).stream()
                        .filter(volume -> volume.path("spec").has("claimRef")
                                && !source(volume).isMissingNode())
                        .map(volume -> new Claimed(
                                ApiLists.name(volume),
                                claim(volume),
                                asText(source(volume).path("path")),
                                volume.at("/spec/nodeAffinity/required/nodeSelectorTerms")))
                        .toList());
    }

    static String claim(JsonNode volume) {
        return asText(volume.at("/spec/claimRef/namespace")) + "/" + asText(volume.at("/spec/claimRef/name"));
    }

    private static JsonNode source(JsonNode volume) {
        var spec = volume.path("spec");
        return spec.has("local") ? spec.path("local") : spec.path("hostPath");
    }

    private List<Lost> lost() {
        var losses = new ArrayList<Lost>();
        for (var volume : claimed(fleet)) {
            var holders = new TreeSet<>(byClaim.getOrDefault(volume.claim(), Set.of()));
            volume.terms().forEach(term -> holders.addAll(selected(term)));
            holders.forEach(node -> losses.add(new Lost(node, volume.name(), volume.claim(), volume.path())));
        }
        return losses;
    }

    private List<String> selected(JsonNode term) {
        var requirements = term.findParents("operator");
        var candidates = requirements.stream()
                .filter(requirement -> asText(requirement.path("operator")).equals("In"))
                .findFirst()
                .map(requirement -> Lists.stream(requirement.path("values"))
                        .flatMap(value -> byValue.getOrDefault(asText(value), Set.of()).stream()))
                .orElseGet(() -> requirements.isEmpty() ? Stream.empty() : nodes.keySet().stream());
        return candidates
                .filter(name -> selects(term, Objects.requireNonNull(nodes.get(name))))
                .toList();
    }

    /** Whether a term of a node affinity selects a node. An empty one selects none. */
    static boolean selects(JsonNode term, JsonNode node) {
        var requirements = term.findParents("operator");
        return !requirements.isEmpty() && requirements.stream().allMatch(requirement -> holds(requirement, node));
    }

    private static boolean holds(JsonNode requirement, JsonNode node) {
        var key = asText(requirement.path("key"));
        return Budgets.holds(
                requirement,
                key.equals("metadata.name")
                        ? node.at("/metadata/name")
                        : node.at("/metadata/labels").path(key));
    }
}
