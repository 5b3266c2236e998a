package io.kha.internal.simulation.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Scheduler;
import java.util.List;
import java.util.function.Predicate;

/**
 * Gives a status to the StatefulSets, Jobs and APIServices of manifests, for which an apply waits. They get no pods. Those that a test makes
 * itself keep the status that it gives them. Called with the fleet's lock held.
 */
record PodlessWorkloads(ApiObjects objects, Predicate<String> alive) {
    void run() {
        for (var set : applied("statefulsets")) {
            int ready = hasNode(set) ? set.at("/spec/replicas").asInt(1) : 0;
            set.putObject("status")
                    .put("observedGeneration", set.at("/metadata/generation").asLong())
                    .put("replicas", ready)
                    .put("updatedReplicas", ready)
                    .put("readyReplicas", ready);
            objects.put(Controllers.path("apps/v1", "statefulsets", set), set);
        }
        for (var job : applied("jobs")) {
            if (hasNode(job)) {
                objects.put(Controllers.path("batch/v1", "jobs", job), with(job, "Complete", true));
            }
        }
        for (var api : applied("apiservices")) {
            var service = objects.get(
                    "services",
                    api.at("/spec/service/namespace").asText(),
                    api.at("/spec/service/name").asText());
            objects.put(
                    Controllers.path("apiregistration.k8s.io/v1", "apiservices", api),
                    with(api, "Available", service != null));
        }
    }

    private List<ObjectNode> applied(String resource) {
        return objects.list(resource, "").stream()
                .filter(object -> object.at("/metadata/annotations").has("io.kha/digest"))
                .map(ObjectNode::deepCopy)
                .toList();
    }

    private boolean hasNode(ObjectNode workload) {
        return objects.list("nodes", "").stream()
                .filter(node -> alive.test(node.at("/metadata/name").asText()))
                .anyMatch(node -> Scheduler.obstacle(node, workload.at("/spec/template/spec"))
                        .isEmpty());
    }

    private static ObjectNode with(ObjectNode object, String condition, boolean holds) {
        object.withArray("/status/conditions")
                .removeAll()
                .addObject()
                .put("type", condition)
                .put("status", holds ? "True" : "False");
        return object;
    }
}
