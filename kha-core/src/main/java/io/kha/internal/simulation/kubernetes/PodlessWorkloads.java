package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.GateJob;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.Scheduler;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a status to the StatefulSets, Jobs and APIServices of manifests, charts and gates, for which an apply waits. They get claims, but no pods.
 * Those that a test makes itself keep the status that it gives them. Called with the fleet's lock held.
 */
record PodlessWorkloads(ApiObjects objects, Predicate<String> alive) {
    void run() {
        for (var set : applied("statefulsets")) {
            int ready = hasNode(set) ? set.at("/spec/replicas").asInt(1) : 0;
            claims(set);
            set.putObject("status")
                    .put("observedGeneration", set.at("/metadata/generation").asLong(0))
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
                    "services", asText(api.at("/spec/service/namespace")), asText(api.at("/spec/service/name")));
            objects.put(
                    Controllers.path("apiregistration.k8s.io/v1", "apiservices", api),
                    with(api, "Available", service != null));
        }
    }

    /** The controller looks only at the claims of pods that it has or wants. A template without a spec gives no valid claim. */
    private void claims(ObjectNode set) {
        int wanted = set.at("/spec/replicas").asInt(1);
        var policy = set.at("/spec/persistentVolumeClaimRetentionPolicy");
        var name = asText(set.at("/metadata/name"));
        for (var template : set.at("/spec/volumeClaimTemplates")) {
            for (int i = 0; i < Math.max(wanted, set.at("/status/replicas").asInt(0)); i++) {
                var path = Controllers.path("v1", "persistentvolumeclaims", set)
                        .named(asText(template.at("/metadata/name")) + "-" + name + "-"
                                + (set.at("/spec/ordinals/start").asInt(0) + i));
                var there = objects.get(path);
                if (i >= wanted && asText(policy.path("whenScaled")).equals("Delete")) {
                    objects.remove(path);
                } else if (there != null || (i < wanted && template.has("spec"))) {
                    var claim = (ObjectNode) (there == null ? template : there).deepCopy();
                    claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
                    var owners = claim.withArray("/metadata/ownerReferences");
                    var others = Lists.stream(owners)
                            .filter(owner -> !asText(owner.path("kind")).equals("StatefulSet"))
                            .toList();
                    owners.removeAll().addAll(others);
                    if (asText(policy.path("whenDeleted")).equals("Delete")) {
                        owners.addObject()
                                .put("apiVersion", "apps/v1")
                                .put("kind", "StatefulSet")
                                .put("name", name)
                                .put("controller", true)
                                .set("uid", set.at("/metadata/uid"));
                    }
                    if (owners.isEmpty()) {
                        claim.withObject("/metadata").remove("ownerReferences");
                    }
                    objects.put(path, claim);
                }
            }
        }
    }

    private List<ObjectNode> applied(String resource) {
        return objects.list(resource, "").stream()
                .filter(object -> object.at("/metadata/annotations").has("io.kha/digest")
                        || object.at("/metadata/labels").has(GateJob.LABEL)
                        || object.at("/metadata/annotations").has("meta.helm.sh/release-name"))
                .map(ObjectNode::deepCopy)
                .toList();
    }

    private boolean hasNode(ObjectNode workload) {
        return objects.list("nodes", "").stream()
                .filter(node -> alive.test(asText(node.at("/metadata/name"))))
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
