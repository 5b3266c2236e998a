package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which nodes a pod may run on, by their labels and taints. */
public final class Scheduler {
    private Scheduler() {}

    /** Why a node takes no new pod with this spec, in the scheduler's words; empty if it does. */
    public static Optional<String> obstacle(JsonNode node, JsonNode spec) {
        var selected = spec.path("nodeSelector").properties().stream()
                .allMatch(label ->
                        label.getValue().equals(node.at("/metadata/labels").path(label.getKey())));
        return untolerated(node, spec, "NoSchedule|NoExecute")
                .map(taint -> "node(s) had untolerated taint {" + asText(taint.path("key")) + ": "
                        + asText(taint.path("value")) + "}")
                .or(() ->
                        selected ? Optional.empty() : Optional.of("node(s) didn't match Pod's node affinity/selector"));
    }

    /** Whether a taint drives a running pod from its node. */
    public static boolean expels(JsonNode node, JsonNode spec) {
        return untolerated(node, spec, "NoExecute").isPresent();
    }

    private static Optional<JsonNode> untolerated(JsonNode node, JsonNode spec, String effects) {
        return Lists.stream(node.at("/spec/taints"))
                .filter(taint -> asText(taint.path("effect")).matches(effects))
                .filter(taint ->
                        Lists.stream(spec.path("tolerations")).noneMatch(toleration -> tolerates(toleration, taint)))
                .findFirst();
    }

    private static boolean tolerates(JsonNode toleration, JsonNode taint) {
        return Stream.of("key", "effect")
                        .allMatch(field -> asText(toleration.path(field)).isEmpty()
                                || toleration.path(field).equals(taint.path(field)))
                && (asText(toleration.path("operator")).equals("Exists")
                        || asText(toleration.path("value")).equals(asText(taint.path("value"))));
    }

    /** Gives a pod the status of one that no node takes, for these reasons of the nodes. */
    public static void leavePending(ObjectNode pod, Stream<String> obstacles) {
        var counts =
                obstacles.collect(Collectors.groupingBy(obstacle -> obstacle, TreeMap::new, Collectors.counting()));
        var nodes = counts.values().stream().mapToLong(Long::longValue).sum();
        pod.withObject("/spec").remove("nodeName");
        pod.putObject("status")
                .put("phase", "Pending")
                .putArray("conditions")
                .addObject()
                .put("type", "PodScheduled")
                .put("status", "False")
                .put("reason", "Unschedulable")
                .put(
                        "message",
                        counts.entrySet().stream()
                                .map(count -> count.getValue() + " " + count.getKey())
                                .collect(Collectors.joining(", ", "0/" + nodes + " nodes are available: ", ".")));
    }
}
