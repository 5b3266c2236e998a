package io.kha.internal.recipe.node;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Taint;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.recipe.workloads.MarkLosses;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the labels and taints of a Node with the definition. An annotation lists what kha has set, so that what a definition drops can be
 * told from what others have set.
 */
public final class Marks {
    private static final String NOTE = "io.kha/marks";
    private static final String LABEL = "label:";
    private static final String TAINT = "taint:";
    private static final String RUNS_PODS = "runs-pods";

    private final JsonNode node;
    private final Set<String> noted;
    private final Set<String> note;
    private final Map<String, String> newLabels = new TreeMap<>();
    private final Set<String> droppedLabels = new TreeSet<>();
    private final List<Taint> newTaints = new ArrayList<>();
    private final List<Taint> droppedTaints = new ArrayList<>();

    Marks(JsonNode node, Host host, Cluster cluster) {
        this.node = node;
        noted = noted(node);
        note = note(host, cluster);
        var open = note.contains(RUNS_PODS);
        var labels = new TreeMap<>(cluster.node(host).labels());
        var taints = new ArrayList<>(cluster.node(host).taints());
        if (!open && runsPods(node) && cluster.masters().contains(host)) {
            taints.add(masterTaint(cluster));
            if (cluster.binaries().isEmpty()
                    && Release.of(cluster).masterLabels().contains(NodeRoles.NO_BALANCERS)) {
                labels.putIfAbsent(NodeRoles.NO_BALANCERS, "");
            }
        }
        var has = labels(node);
        newLabels.putAll(labels);
        newLabels.entrySet().removeAll(has.entrySet());
        has.keySet().stream()
                .filter(key -> !labels.containsKey(key))
                .filter(key -> noted.contains(LABEL + key) || (open && key.equals(NodeRoles.NO_BALANCERS)))
                .forEach(droppedLabels::add);
        newTaints.addAll(taints);
        newTaints.removeAll(taints(node));
        taints(node).stream()
                .filter(taint -> !Taints.isReplacedBy(taint, taints))
                .filter(taint -> noted.contains(entry(taint)) || (open && NodeRoles.KEYS.contains(taint.key())))
                .forEach(droppedTaints::add);
    }

    /** The entries of the annotation that a host's node is to have; none if the definition says nothing of its labels and taints. */
    static Set<String> note(Host host, Cluster cluster) {
        var settings = cluster.node(host);
        return Stream.of(
                        settings.labels().keySet().stream().map(LABEL::concat),
                        settings.taints().stream().map(Marks::entry),
                        Stream.of(RUNS_PODS)
                                .filter(_ -> cluster.mastersRunPods()
                                        && cluster.masters().contains(host)))
                .flatMap(entries -> entries)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> noted(JsonNode node) {
        return Stream.of(asText(node.at("/metadata/annotations").path(NOTE)).split(" "))
                .filter(entry -> !entry.isEmpty())
                .collect(Collectors.toSet());
    }

    private static String entry(Taint taint) {
        return TAINT + taint.key() + ":" + taint.effect();
    }

    /** Whether an apply has let this master run pods. */
    static boolean runsPods(JsonNode node) {
        return noted(node).contains(RUNS_PODS);
    }

    /** Whether a label comes from a definition. */
    public static boolean isOwn(JsonNode node, String label) {
        return noted(node).contains(LABEL + label);
    }

    /** Whether a taint comes from a definition. */
    public static boolean isOwn(JsonNode node, Taint taint) {
        return noted(node).contains(entry(taint));
    }

    static Taint masterTaint(Cluster cluster) {
        return new Taint(NodeRoles.masterTaint(cluster.kubernetes()), "", "NoSchedule");
    }

    private static Map<String, String> labels(JsonNode node) {
        return node.at("/metadata/labels").properties().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, label -> asText(label.getValue())));
    }

    private static List<Taint> taints(JsonNode node) {
        return Lists.stream(node.at("/spec/taints")).map(NodeRoles::taint).toList();
    }

    /** A taint as the API has it. */
    static ObjectNode json(Taint taint) {
        var json = JsonNodeFactory.instance.objectNode().put("key", taint.key());
        return (taint.value().isEmpty() ? json : json.put("value", taint.value())).put("effect", taint.effect());
    }

    /** The taints that the node is to get. */
    List<Taint> newTaints() {
        return newTaints;
    }

    /** Whether the node only gets its first labels, as after its join. */
    boolean areFirst() {
        return noted.isEmpty() && newTaints.isEmpty();
    }

    MarkLosses losses(Host host) {
        var after = (ObjectNode) node.deepCopy();
        var labels = after.withObject("/metadata/labels");
        newLabels.forEach(labels::put);
        labels.remove(droppedLabels);
        return new MarkLosses(host, node, after, newTaints);
    }

    /** What the node lacks, in words. */
    List<String> lacking() {
        return Stream.concat(
                        newLabels.entrySet().stream().map(label -> "the label " + label),
                        newTaints.stream().map(taint -> "the taint " + taint))
                .toList();
    }

    /** What the node has and should not have, in words. */
    List<String> surplus() {
        return Stream.concat(
                        droppedLabels.stream().map(label -> "the label " + label),
                        droppedTaints.stream().map(taint -> "the taint " + taint))
                .toList();
    }

    boolean differ() {
        return !lacking().isEmpty() || !surplus().isEmpty() || !note.equals(noted);
    }

    /**
     * A JSON patch, which the API carries out as a whole or not at all. A Node's taints are one list, so the patch fails if somebody has
     * changed them meanwhile. A test of the resourceVersion would also fail after each report of the kubelet.
     */
    String patch() {
        var patch = JsonNodeFactory.instance.arrayNode();
        newLabels.forEach((key, value) -> entry(patch, "add", "labels", key).put("value", value));
        droppedLabels.forEach(key -> entry(patch, "remove", "labels", key));
        if (!newTaints.isEmpty() || !droppedTaints.isEmpty()) {
            op(patch, "test", "/spec/taints").set("value", node.path("spec").get("taints"));
            var taints = op(patch, "add", "/spec/taints").putArray("value");
            for (var there : node.at("/spec/taints")) {
                var taint = NodeRoles.taint(there);
                if (!droppedTaints.contains(taint) && !Taints.isReplacedBy(taint, newTaints)) {
                    taints.add(there);
                }
            }
            newTaints.forEach(taint -> taints.add(json(taint)));
        }
        if (!note.isEmpty()) {
            entry(patch, "add", "annotations", NOTE).put("value", String.join(" ", note));
        } else if (!noted.isEmpty()) {
            entry(patch, "remove", "annotations", NOTE);
        }
        return patch.toString();
    }

    /** An operation on a label or an annotation. A node without any has no map for them. */
    private ObjectNode entry(ArrayNode patch, String op, String map, String key) {
        var path = "/metadata/" + map;
        if (!node.path("metadata").has(map) && !findTexts(patch, "path").contains(path)) {
            op(patch, "test", path).putNull("value");
            op(patch, "add", path).putObject("value");
        }
        return op(patch, op, path + "/" + key.replace("~", "~0").replace("/", "~1"));
    }

    private static ObjectNode op(ArrayNode patch, String op, String path) {
        return patch.addObject().put("op", op).put("path", path);
    }
}
