package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.objects.Admission;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Scheduler;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The pods of DaemonSets and Deployments. An instance serves one request. Called with the fleet's lock held. */
final class Replicas {
    private final ApiObjects objects;
    private final Predicate<String> alive;
    private final Map<String, ObjectNode> pods;
    private final Admission admission;
    private final FailingPods failing;
    private final List<ObjectNode> endedRollouts = new ArrayList<>();

    /** @param pods gets the pods that are to exist, by {@code namespace/name} */
    Replicas(ApiObjects objects, Predicate<String> alive, Map<String, ObjectNode> pods, FailingPods failing) {
        this.failing = failing;
        this.objects = objects;
        this.alive = alive;
        this.pods = pods;
        this.admission = new Admission(objects);
    }

    void run() {
        objects.list("daemonsets", "").forEach(this::daemonSet);
        objects.list("deployments", "").forEach(this::deployment);
    }

    /** Gives the rollouts that have ended their time, which is after that of their pods. Call it when these are stored. */
    void noteEnds() {
        endedRollouts.forEach(condition -> condition.put("lastUpdateTime", objects.now()));
    }

    private void daemonSet(ObjectNode set) {
        int wanted = 0;
        int there = 0;
        int ready = 0;
        for (var node : objects.list("nodes", "")) {
            var pod = pod(set, name(node), false);
            var old = stored(pod);
            var fits = Scheduler.obstacle(node, pod.path("spec")).isEmpty();
            wanted += fits ? 1 : 0;
            if (old == null ? fits && refusal(pod).isEmpty() : !Scheduler.expels(node, pod.path("spec"))) {
                var runs = place(set, pod, name(node));
                there += fits ? 1 : 0;
                ready += fits && runs ? 1 : 0;
            }
        }
        var next = set.deepCopy();
        next.putObject("status")
                .put("observedGeneration", set.at("/metadata/generation").asLong(0))
                .put("desiredNumberScheduled", wanted)
                .put("currentNumberScheduled", there)
                .put("updatedNumberScheduled", there)
                .put("numberMisscheduled", 0)
                .put("numberAvailable", ready)
                .put("numberReady", ready);
        objects.put(Controllers.path("apps/v1", "daemonsets", set), next);
    }

    private void deployment(ObjectNode deployment) {
        var spec = deployment.at("/spec/template/spec");
        var all = objects.list("nodes", "");
        var open = all.stream().filter(node -> obstacle(node, spec).isEmpty()).toList();
        int there = 0;
        int ready = 0;
        Optional<String> failure = Optional.empty();
        for (int i = 0; i < deployment.at("/spec/replicas").asInt(1); i++) {
            var pod = pod(deployment, String.valueOf(i), true);
            var old = stored(pod);
            var was = old == null ? "" : asText(old.at("/spec/nodeName"));
            var node = objects.get("nodes", "", was);
            var stays = node != null
                    && alive.test(was)
                    && !Scheduler.expels(node, spec); // also on a cordoned node, until it is evicted
            var isNew = old == null || (!stays && !was.isEmpty());
            if (isNew && refusal(pod).isPresent()) {
                failure = refusal(pod);
                continue;
            }
            there++;
            if (stays || !open.isEmpty()) {
                ready += place(deployment, pod, stays ? was : name(open.get(i % open.size()))) ? 1 : 0;
            } else {
                Scheduler.leavePending(pod, all.stream().flatMap(each -> obstacle(each, spec).stream()));
                pods.put(Controllers.key(pod), pod);
            }
        }
        var next = deployment.deepCopy();
        var status = next.putObject("status")
                .put("observedGeneration", deployment.at("/metadata/generation").asLong(0))
                .put("replicas", there)
                .put("updatedReplicas", there)
                .put("readyReplicas", ready)
                .put("availableReplicas", ready);
        failure.ifPresent(message -> status.putArray("conditions")
                .addObject()
                .put("type", "ReplicaFailure")
                .put("status", "True")
                .put("reason", "FailedCreate")
                .put("message", message));
        progress(deployment, ready)
                .ifPresent(condition -> status.withArray("/conditions").add(condition));
        objects.put(Controllers.path("apps/v1", "deployments", deployment), next);
    }

    /** The condition of a rollout that has ended. It stays as it is until the template changes. */
    private Optional<JsonNode> progress(ObjectNode deployment, int ready) {
        var message = "ReplicaSet \"" + name(deployment) + "-" + hash(deployment.at("/spec/template"))
                + "\" has successfully progressed.";
        var old = Lists.stream(deployment.at("/status/conditions"))
                .filter(condition -> asText(condition.path("message")).equals(message))
                .findFirst();
        if (old.isPresent() || ready < deployment.at("/spec/replicas").asInt(1)) {
            return old;
        }
        var ended = Json.object().put("type", "Progressing").put("status", "True");
        endedRollouts.add(ended.put("reason", "NewReplicaSetAvailable").put("message", message));
        return Optional.of(ended);
    }

    private static String hash(JsonNode template) {
        return Controllers.digest(template.toString(), 10);
    }

    private Optional<String> obstacle(ObjectNode node, JsonNode spec) {
        if (node.at("/spec/unschedulable").asBoolean(false)) {
            return Optional.of("node(s) were unschedulable");
        }
        return alive.test(name(node))
                ? Scheduler.obstacle(node, spec)
                : Optional.of("node(s) had untolerated taint {node.kubernetes.io/unreachable: }");
    }

    private Optional<String> refusal(ObjectNode pod) {
        return admission.refusal(asText(pod.at("/metadata/namespace")), pod);
    }

    @Nullable
    private ObjectNode stored(ObjectNode pod) {
        return objects.get("pods", asText(pod.at("/metadata/namespace")), name(pod));
    }

    /** Returns whether the pod is Ready. */
    private boolean place(ObjectNode workload, ObjectNode pod, String node) {
        pods.put(Controllers.key(pod), Controllers.running(pod, node, alive.test(node)));
        return alive.test(node) && !failing.fails(workload, pod, stored(pod));
    }

    private static String name(ObjectNode object) {
        return asText(object.at("/metadata/name"));
    }

    private ObjectNode pod(ObjectNode owner, String which, boolean replicas) {
        var template = owner.at("/spec/template");
        var pod = template instanceof ObjectNode t ? t.deepCopy() : Json.object();
        Credentials.mount(pod);
        var hash = replicas ? hash(template) : "";
        var controller = name(owner) + (replicas ? "-" + hash : "");
        pod.put("apiVersion", "v1").put("kind", "Pod");
        pod.withObject("/metadata")
                .put("name", controller + "-" + Controllers.digest(template + which, 5))
                .put("namespace", asText(owner.at("/metadata/namespace")));
        if (replicas) {
            pod.withObject("/metadata/labels").put("pod-template-hash", hash);
        }
        pod.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "apps/v1")
                .put("kind", replicas ? "ReplicaSet" : "DaemonSet")
                .put("name", controller)
                .put("uid", asText(owner.at("/metadata/uid")))
                .put("controller", true);
        // Among a thousand pods, two often get the same five digits.
        return pods.containsKey(Controllers.key(pod)) ? pod(owner, which + "+", replicas) : pod;
    }
}
