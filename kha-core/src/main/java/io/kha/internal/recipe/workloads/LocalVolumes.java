package io.kha.internal.recipe.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.step.Fleet;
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
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the claimed local and hostPath PersistentVolumes whose data is on some nodes. */
final class LocalVolumes {
    private static final Read.Api ALL = new Read.Api("/api/v1/persistentvolumes");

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
                node.at("/metadata/labels").forEach(value -> index(byValue, value.asText(), name));
                for (var pod : pods.apply(name)) {
                    pod.at("/spec/volumes")
                            .findValuesAsText("claimName")
                            .forEach(claim ->
                                    index(byClaim, pod.at("/metadata/namespace").asText() + "/" + claim, name));
                }
            });
        }
    }

    private static void index(Map<String, Set<String>> index, String key, String node) {
        index.computeIfAbsent(key, k -> new TreeSet<>()).add(node);
    }

    List<Loss> losses(String step) {
        var losses = new ArrayList<Loss>();
        for (var volume : ApiLists.items(fleet, ALL)) {
            var spec = volume.path("spec");
            var source = spec.has("local") ? spec.path("local") : spec.path("hostPath");
            if (source.isMissingNode() || !spec.has("claimRef")) {
                continue;
            }
            var claim = spec.at("/claimRef/namespace").asText() + "/"
                    + spec.at("/claimRef/name").asText();
            var holders = new TreeSet<>(byClaim.getOrDefault(claim, Set.of()));
            spec.at("/nodeAffinity/required/nodeSelectorTerms").forEach(term -> holders.addAll(selected(term)));
            holders.forEach(node -> losses.add(Loss.of(
                    Loss.VOLUME,
                    node,
                    ApiLists.name(volume),
                    step,
                    "the claim " + claim + " loses the data that it has in "
                            + source.path("path").asText() + " on this node")));
        }
        return losses;
    }

    private List<String> selected(JsonNode term) {
        var requirements = term.findParents("operator");
        var candidates = requirements.stream()
                .filter(requirement -> requirement.path("operator").asText().equals("In"))
                .findFirst()
                .map(requirement -> StreamSupport.stream(
                                requirement.path("values").spliterator(), false)
                        .flatMap(value -> byValue.getOrDefault(value.asText(), Set.of()).stream()))
                .orElseGet(() -> requirements.isEmpty() ? Stream.empty() : nodes.keySet().stream());
        return candidates
                .filter(name -> requirements.stream()
                        .allMatch(requirement -> holds(requirement, Objects.requireNonNull(nodes.get(name)))))
                .toList();
    }

    private static boolean holds(JsonNode requirement, JsonNode node) {
        var key = requirement.path("key").asText();
        return Budgets.holds(
                requirement,
                key.equals("metadata.name")
                        ? node.at("/metadata/name")
                        : node.at("/metadata/labels").path(key));
    }
}
