package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the pods and volumes that are lost with a node. Each list of the API is read once, for all nodes, and only when it is needed. */
public record Workloads(Fleet fleet) {
    /** The label of the objects of a deep verification, in kube-system. */
    public static final String PROBE_LABEL = "io.kha/verify";

    /** The names of the controllers in kube-system whose emptyDir volumes hold only temporary files, as a regular expression. */
    public static final String SYSTEM = "coredns|kube-dns|node-local-dns|metrics-server|konnectivity-agent"
            + "|(calico|cilium|hubble|kube-(flannel|proxy|router|vip))(-.*)?|(.*-)?(csi|cloud-controller-manager)(-.*)?";

    private static final Pattern SYSTEM_CONTROLLER = Pattern.compile("kube-system/[^/]*/(" + SYSTEM + ")");
    private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    /** What is lost when the pods of a node are evicted or deleted. */
    public List<Loss> evicted(String step, Host node) {
        return orUnknown(step, List.of(node), () -> deleted(step, node, pods(node.name())));
    }

    static List<Loss> deleted(String step, Host node, List<JsonNode> pods) {
        var losses = new ArrayList<Loss>();
        var withData = new TreeMap<String, Set<String>>();
        for (var pod : pods) {
            var namespace = asText(pod.at("/metadata/namespace"));
            var controller = ReadyWorkloads.controller(pod);
            if (controller.isEmpty()) {
                losses.add(Loss.of(
                        Loss.POD,
                        node.name(),
                        namespace + "/" + ApiLists.name(pod),
                        step,
                        "the pod is deleted" + (hasEmptyDir(pod) ? " with the data in its emptyDir volumes" : "")
                                + ", and no controller creates it again"));
            } else if (losesData(pod)) {
                withData.computeIfAbsent(namespace + "/" + controller.get(), _ -> new TreeSet<>())
                        .add(ApiLists.name(pod));
            }
        }
        withData.forEach((name, own) -> losses.add(Loss.of(
                Loss.EMPTY_DIR,
                node.name(),
                name,
                step,
                "the data in the emptyDir volumes of " + String.join(", ", own) + " is deleted")));
        return losses;
    }

    /** The volumes that the cluster loses when these nodes are removed. */
    public List<Loss> volumes(String step, List<Host> nodes) {
        return nodes.isEmpty()
                ? List.of()
                : orUnknown(step, nodes, () -> new LocalVolumes(fleet, nodes, this::pods).losses(step));
    }

    /** The cluster's pods, without those that lose a volume when these nodes are removed. */
    Stream<JsonNode> lasting(List<Host> removed) {
        var lost = removed.isEmpty() ? Set.<String>of() : new LocalVolumes(fleet, removed, this::pods).claims();
        return ApiLists.items(fleet, ApiLists.PODS).stream()
                .filter(pod -> LocalVolumes.claims(pod).noneMatch(lost::contains));
    }

    private static List<Loss> orUnknown(String step, List<Host> nodes, Supplier<List<Loss>> losses) {
        return Known.asked(losses)
                .orElseGet(() -> nodes.stream()
                        .map(
                                node -> Loss.of(
                                        Loss.UNKNOWN,
                                        node.name(),
                                        node.name(),
                                        step,
                                        "the Kubernetes API does not answer, so the plan cannot name the pods and local data that are lost on this node"))
                        .toList());
    }

    /** The same choice as in drain.sh. */
    private List<JsonNode> pods(String node) {
        return running(node).stream().filter(pod -> !isOfDaemonSet(pod)).toList();
    }

    static boolean isOfDaemonSet(JsonNode pod) {
        return findTexts(pod.at("/metadata/ownerReferences"), "kind").stream()
                .anyMatch(kind -> kind.contains("DaemonSet"));
    }

    List<JsonNode> running(String node) {
        Map<String, List<JsonNode>> byNode = fleet.cached(
                ApiLists.PODS,
                () -> ApiLists.items(fleet, ApiLists.PODS).stream()
                        .filter(pod -> runs(pod) && !isProbe(pod))
                        .collect(Collectors.groupingBy(pod -> asText(pod.at("/spec/nodeName")))));
        return byNode.getOrDefault(node, List.of());
    }

    /** Whether a pod has not ended, and is not just the copy of a static pod. */
    public static boolean runs(JsonNode pod) {
        return lives(pod) && !pod.at("/metadata/annotations").has("kubernetes.io/config.mirror");
    }

    static boolean lives(JsonNode pod) {
        return !pod.path("metadata").hasNonNull("deletionTimestamp")
                && !Set.of("Succeeded", "Failed").contains(asText(pod.at("/status/phase")));
    }

    /** A deep verification that was killed leaves these, and nobody misses them. */
    public static boolean isProbe(JsonNode pod) {
        return asText(pod.at("/metadata/namespace")).equals("kube-system")
                && pod.at("/metadata/labels").has(PROBE_LABEL);
    }

    /** Whether data goes with a pod that its controller replaces. The same choice as in drain.sh. */
    public static boolean losesData(JsonNode pod) {
        var controller = asText(pod.at("/metadata/namespace")) + "/"
                + ReadyWorkloads.controller(pod).orElse("");
        return Lists.stream(pod.at("/spec/volumes"))
                        .anyMatch(volume -> volume.has("emptyDir") && !isScratch(volume, pod))
                && !SYSTEM_CONTROLLER.matcher(controller).matches();
    }

    /** Charts already mark their scratch volumes for the cluster autoscaler. One in memory would not outlast a reboot either. */
    private static boolean isScratch(JsonNode volume, JsonNode pod) {
        var annotations = pod.at("/metadata/annotations");
        var safe = asText(annotations.path(SAFE_TO_EVICT));
        var listed = asText(annotations.path(SAFE_TO_EVICT + "-local-volumes")).split(",", -1);
        return safe.equals("true")
                || (!safe.equals("false")
                        && (asText(volume.at("/emptyDir/medium")).equals("Memory")
                                || Stream.of(listed)
                                        .anyMatch(name ->
                                                name.equals(volume.path("name").stringValue(null)))));
    }

    private static boolean hasEmptyDir(JsonNode pod) {
        return pod.at("/spec/volumes").findValue("emptyDir") != null;
    }
}
