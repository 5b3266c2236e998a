package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes the objects whose last owner has been deleted, and those of a deleted CRD. An owner that never existed counts as being there, so
 * that a test can give a pod a controller without making it. Called with the fleet's lock held.
 */
public record GarbageCollector(ApiObjects objects) {
    public void run() {
        for (var gone = objects.takeDeleted(); !gone.isEmpty(); gone = objects.takeDeleted()) {
            for (var definition : gone) {
                if (asText(definition.path("kind")).equals("CustomResourceDefinition")) {
                    var resource = asText(definition.at("/spec/names/plural"));
                    objects.list(resource, "").forEach(object -> objects.remove(path(resource, object)));
                }
            }
            release(gone, true);
        }
    }

    /** Takes an object out of the owners of its dependents, so that they outlive it. */
    public void orphan(ObjectNode owner) {
        release(List.of(owner), false);
    }

    private void release(List<ObjectNode> owners, boolean deletes) {
        objects.all().forEach((key, object) -> {
            var references = object.at("/metadata/ownerReferences");
            var left = Lists.stream(references)
                    .filter(reference -> owners.stream().noneMatch(owner -> names(reference, object, owner)))
                    .toList();
            if (left.size() == references.size()) {
                return;
            }
            var path = path(key.substring(0, key.indexOf('|')), object);
            if (left.isEmpty() && deletes) {
                objects.remove(path);
            } else {
                var next = object.deepCopy();
                next.withArray("/metadata/ownerReferences").removeAll().addAll(left);
                objects.put(path, next);
            }
        });
    }

    /** A test's reference may lack the uid. */
    private static boolean names(JsonNode reference, JsonNode dependent, JsonNode owner) {
        var namespace = owner.at("/metadata/namespace");
        return reference.has("uid")
                ? reference.path("uid").equals(owner.at("/metadata/uid"))
                : reference.path("kind").equals(owner.path("kind"))
                        && reference.path("name").equals(owner.at("/metadata/name"))
                        && (namespace.isMissingNode() || namespace.equals(dependent.at("/metadata/namespace")));
    }

    private static ApiPath path(String resource, JsonNode object) {
        var metadata = object.path("metadata");
        return new ApiPath("v1", asText(metadata.path("namespace")), resource, asText(metadata.path("name")));
    }
}
