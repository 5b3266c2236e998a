package io.kha.internal.recipe.workloads;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.nodes.Taints;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells the workloads whose rollout lacks only pods that need a node which is out for repair. */
public final class RepairExcuse {
    private final List<String> out;
    private final UnaryOperator<String> get;
    private final Map<String, JsonNode> lists = new HashMap<>();

    /**
     * @param out the nodes that are out for repair
     * @param get answers a GET of a path; a list without an answer excuses nothing
     */
    public RepairExcuse(List<String> out, UnaryOperator<String> get) {
        this.out = out;
        this.get = get;
    }

    /** Whether only nodes that are out for repair would take a pod that is yet to be created. */
    public boolean fitsNowhereElse(JsonNode template) {
        var pod = new Pod(template);
        var taking = items(ApiLists.NODES.path())
                .filter(node -> pod.node.isEmpty() ? wouldTake(node, pod) : pod.node.equals(ApiLists.name(node)))
                .map(ApiLists::name)
                .toList();
        return !taking.isEmpty() && out.containsAll(taking);
    }

    public boolean covers(String kind, JsonNode workload) {
        boolean unseen = !new RolloutStatus(kind, new Doc(workload)).isObserved();
        boolean fails = Stream.of("ReplicaFailure", "FailureTarget", "Failed")
                .anyMatch(type -> new Doc(workload).condition(type).has());
        if (out.isEmpty() || unseen || fails) {
            return false;
        }
        // A rolling Deployment replaces a pod without waiting for its end, which on a dead node never comes.
        boolean replacesAtOnce = asText(workload.at("/spec/strategy/type")).equals("RollingUpdate");
        var name = ApiLists.name(workload);
        var namespace = Budgets.namespace(workload);
        var unready = items("/api/v1/namespaces/" + namespace + "/pods")
                .filter(pod -> !ReadyWorkloads.isReady(pod)
                        && !asText(pod.at("/status/phase")).matches("Succeeded|Failed"))
                .filter(pod -> !replacesAtOnce || Workloads.lives(pod))
                .filter(pod -> Budgets.namespace(pod).equals(namespace) && belongsTo(pod, kind + "/" + name))
                .map(Pod::new)
                .toList();
        return !unready.isEmpty() && unready.stream().allMatch(pod -> out.contains(pod.node) || waitsForNode(pod));
    }

    /** The owners count too, because the controller's name leaves out a Job's time stamp. */
    private static boolean belongsTo(JsonNode pod, String workload) {
        var owners = Lists.stream(pod.at("/metadata/ownerReferences"))
                .map(owner -> asText(owner.path("kind")) + "/" + asText(owner.path("name")));
        return Stream.concat(ReadyWorkloads.controller(pod).stream(), owners).anyMatch(workload::equals);
    }

    private boolean waitsForNode(Pod pod) {
        if (!new Doc(pod.json).condition("PodScheduled").text("reason").equals("Unschedulable")) {
            return false;
        }
        var nodes = Lists.grouped(items(ApiLists.NODES.path()).toList(), ApiLists::name);
        // A host that was reset has no Node that could rule the pod out.
        return !nodes.isEmpty()
                && out.stream()
                        .anyMatch(name ->
                                nodes.getOrDefault(name, List.of()).stream().allMatch(node -> wouldTake(node, pod)));
    }

    /** The taints of a cordon or an outage, and a device plugin's empty report, end with the repair. */
    private boolean wouldTake(JsonNode node, Pod pod) {
        var room = Pod.amounts(node.at("/status/allocatable"));
        return MarkLosses.fits(pod.json, node)
                && Lists.stream(node.at("/spec/taints"))
                        .map(NodeRoles::taint)
                        .allMatch(taint ->
                                !Taints.isStrict(taint) || taint.key().startsWith("node.") || pod.tolerates(taint))
                && Stream.of("cpu", "memory")
                        .allMatch(it -> pod.requests.getOrDefault(it, 0.0) <= room.getOrDefault(it, Double.MAX_VALUE))
                && LocalVolumes.claims(pod.json)
                        .allMatch(claim -> items(LocalVolumes.ALL.path())
                                .filter(volume -> LocalVolumes.claim(volume).equals(claim))
                                .map(volume -> volume.at("/spec/nodeAffinity/required/nodeSelectorTerms"))
                                .anyMatch(terms -> terms.isEmpty() || MarkLosses.selects(terms, node)));
    }

    private Stream<JsonNode> items(String path) {
        return Lists.stream(lists.computeIfAbsent(path, it -> JsonTrees.orMissing(get.apply(it)))
                .path("items"));
    }
}
