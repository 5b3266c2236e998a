package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Taint;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.util.Lists;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the evicted pods that no other node takes. It tests what a pod requires, and does not tell where the scheduler will put it. */
final class OtherNodes {
    private static final Taint CORDON = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");
    private static final String REQUIRED = "/requiredDuringSchedulingIgnoredDuringExecution";

    /** @param certain whether it holds however pods move, and whichever nodes recover or are uncordoned */
    record Obstacle(String words, boolean certain) {}

    /** The nodes that are left for a pod after each further test. */
    private record Eligible(
            List<String> selected, List<String> tolerated, List<String> open, Capacity emptied, Capacity now) {}

    private final Map<String, JsonNode> nodes = new HashMap<>();
    private final LabelIndex<JsonNode> byLabel;
    private final LabelIndex<Pod> pods;
    private final Set<String> returning;
    private final Map<String, JsonNode> volumes = new HashMap<>();
    private final Map<String, Map<String, Double>> emptied = new HashMap<>();
    private final Map<String, Map<String, Double>> free = new HashMap<>();
    private final Map<String, Eligible> eligible = new HashMap<>();
    private final Map<String, Map<JsonNode, List<String>>> occupied = new HashMap<>();

    /** @param returning the nodes that the plan drains and brings back */
    OtherNodes(
            List<JsonNode> all,
            Set<String> returning,
            Map<String, List<Pod>> byNode,
            LabelIndex<Pod> pods,
            List<JsonNode> persistent) {
        this.pods = pods;
        this.returning = returning;
        byLabel = new LabelIndex<>(all, node -> node);
        for (var node : all) {
            var name = ApiLists.name(node);
            var own = byNode.getOrDefault(name, List.of());
            var most = left(node, own.stream().filter(pod -> !pod.evicted));
            // A device plugin that restarts reports none of its devices.
            most.replaceAll((resource, amount) -> resource.contains("/") ? Double.POSITIVE_INFINITY : amount);
            nodes.put(name, node);
            emptied.put(name, most);
            free.put(name, left(node, own.stream()));
        }
        for (var volume : persistent) {
            var terms = volume.at("/spec/nodeAffinity/required/nodeSelectorTerms");
            if (!terms.isEmpty() && !Set.of("Released", "Failed").contains(asText(volume.at("/status/phase")))) {
                volumes.put(LocalVolumes.claim(volume), terms);
            }
        }
    }

    private static Map<String, Double> left(JsonNode node, Stream<Pod> pods) {
        var left = Pod.amounts(node.at("/status/allocatable"));
        pods.forEach(
                pod -> pod.requests.forEach((name, amount) -> left.computeIfPresent(name, (_, has) -> has - amount)));
        return left;
    }

    /** Of pods that are evicted together, those that find no node. */
    Map<Pod, Obstacle> unplaced(List<Pod> evicted) {
        var unplaced = new LinkedHashMap<Pod, Obstacle>();
        var reserved = new HashMap<String, Map<String, Double>>();
        var alike = new HashMap<String, Obstacle>();
        for (var pod : evicted) {
            // A pod that tolerates the cordon can return to its node at once.
            if (!pod.isBare() && !pod.tolerates(CORDON)) {
                var key = constraints(pod)
                        + pod.requests
                        + antiAffinity(pod)
                        + Budgets.namespace(pod.json)
                        + LocalVolumes.claims(pod.json).toList()
                        + pod.json.at("/spec/schedulerName");
                var obstacle =
                        alike.computeIfAbsent(key, _ -> obstacle(pod, reserved).orElse(null));
                if (obstacle != null) {
                    unplaced.put(pod, obstacle);
                }
            }
        }
        return unplaced;
    }

    /** The nodes that take such a pod now, if they have room. */
    List<String> open(Pod pod) {
        return eligible(pod).open();
    }

    private Optional<Obstacle> obstacle(Pod pod, Map<String, Map<String, Double>> reserved) {
        var left = eligible(pod);
        Predicate<String> other = node -> !node.equals(pod.node);
        var apart = other.and(apart(pod));
        var found = left.now().find(pod, reserved, apart);
        if (found.isPresent()) {
            var taken = reserved.computeIfAbsent(found.get(), _ -> new HashMap<>());
            pod.requests.forEach((name, amount) -> taken.merge(name, amount, Double::sum));
            return Optional.empty();
        }
        var certain =
                asText(pod.json.at("/spec/schedulerName"), "default-scheduler").equals("default-scheduler")
                        && left.emptied().find(pod, Map.of(), other).isEmpty();
        var claims = LocalVolumes.claims(pod.json).filter(volumes::containsKey).toList();
        String words;
        if (nodes.keySet().stream().noneMatch(other)) {
            words = "no other node is in service";
        } else if (left.selected().stream().noneMatch(other)) {
            words = claims.isEmpty()
                    ? "no other node matches the nodeSelector and node affinity"
                    : "no other suitable node reaches the volume of the PVC " + Lists.few(claims);
        } else if (left.tolerated().stream().noneMatch(other)) {
            words = "the other suitable nodes in service have taints that are not tolerated";
        } else if (certain) {
            words = "no other suitable node has enough " + left.emptied().lacking(pod, other);
        } else if (left.open().stream().noneMatch(other)) {
            words = "the other suitable nodes are cordoned, not Ready or under pressure";
        } else if (left.open().stream().noneMatch(apart)) {
            words = "pod anti-affinity rules out the other suitable nodes";
        } else {
            words = "at their current load, the other suitable nodes lack "
                    + left.now().lacking(pod, apart);
        }
        return Optional.of(new Obstacle(words, certain));
    }

    /** The terms of the node affinities of a pod and its volumes. A node has to match one term of each. */
    private List<JsonNode> affinities(Pod pod) {
        return Stream.concat(
                        Stream.of(pod.json.at("/spec/affinity/nodeAffinity" + REQUIRED + "/nodeSelectorTerms")),
                        LocalVolumes.claims(pod.json).map(volumes::get))
                .filter(terms -> terms != null && !terms.isEmpty())
                .toList();
    }

    private String constraints(Pod pod) {
        return List.of(pod.json.at("/spec/nodeSelector"), pod.json.at("/spec/tolerations"), affinities(pod))
                .toString();
    }

    private Eligible eligible(Pod pod) {
        return eligible.computeIfAbsent(constraints(pod), _ -> {
            var labels = pod.json.at("/spec/nodeSelector");
            var affinities = affinities(pod);
            var candidates = affinities.isEmpty()
                    ? byLabel.candidates("", labels, labels).stream()
                    : Lists.stream(affinities.getLast()).flatMap(term -> byLabel.candidates("", labels, term).stream());
            var selected = candidates
                    .filter(node -> Budgets.hasLabels(labels, node)
                            && affinities.stream().allMatch(terms -> MarkLosses.selects(terms, node)))
                    .map(ApiLists::name)
                    .distinct()
                    .toList();
            // Kubernetes, clouds and networks set and remove the taints with this prefix by themselves.
            var tolerated = selected.stream()
                    .filter(node ->
                            untolerated(pod, node).allMatch(taint -> taint.key().startsWith("node.")))
                    .toList();
            var open = tolerated.stream().filter(node -> isOpen(pod, node)).toList();
            return new Eligible(
                    selected,
                    tolerated,
                    open,
                    new Capacity(tolerated, node -> emptied.getOrDefault(node, Map.of())),
                    new Capacity(open, node -> free.getOrDefault(node, Map.of())));
        });
    }

    private Stream<Taint> untolerated(Pod pod, String node) {
        return Lists.stream(node(node).at("/spec/taints"))
                .map(NodeRoles::taint)
                .filter(taint -> Taints.isStrict(taint) && !pod.tolerates(taint));
    }

    /** A node that an interrupted run has left cordoned is back before the next drain. */
    private boolean isOpen(Pod pod, String name) {
        var node = node(name);
        return (returning.contains(name) && isCordonedByKha(node))
                || (!node.at("/spec/unschedulable").asBoolean(false)
                        && ReadyWorkloads.isReady(node)
                        && untolerated(pod, name).findAny().isEmpty());
    }

    static boolean isCordonedByKha(JsonNode node) {
        return node.at("/metadata/annotations").has(DrainsPaced.CORDONED);
    }

    private static JsonNode antiAffinity(Pod pod) {
        return pod.json.at("/spec/affinity/podAntiAffinity" + REQUIRED);
    }

    /** The nodes that a pod's anti-affinity to pods of its own namespace allows. */
    private Predicate<String> apart(Pod pod) {
        Predicate<String> allowed = _ -> true;
        var namespace = Budgets.namespace(pod.json);
        for (var term : antiAffinity(pod)) {
            if (term.has("namespaces")
                    ? Lists.stream(term.path("namespaces"))
                            .anyMatch(name -> asText(name).equals(namespace))
                    : term.path("namespaceSelector").isEmpty()) {
                Function<String, JsonNode> domain =
                        node -> node(node).path("metadata").path("labels").path(asText(term.path("topologyKey")));
                var taken = occupied.computeIfAbsent(
                        namespace + term,
                        _ -> Pod.selected(pods, namespace, term.path("labelSelector")).stream()
                                .map(other -> other.node)
                                .filter(node -> nodes.containsKey(node)
                                        && !domain.apply(node).isMissingNode())
                                .collect(Collectors.groupingBy(domain)));
                allowed = allowed.and(node -> taken.getOrDefault(domain.apply(node), List.of()).stream()
                        .allMatch(pod.node::equals));
            }
        }
        return allowed;
    }

    private JsonNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }
}
