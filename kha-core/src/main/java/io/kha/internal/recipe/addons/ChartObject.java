package io.kha.internal.recipe.addons;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Loss;
import io.kha.internal.recipe.base.ApiLists;

/**
 * An object of a release.
 *
 * @param namespace the release's, if the object names none or belongs to none
 */
record ChartObject(String apiVersion, String kind, String namespace, String name) {
    static final String CLAIM = "PersistentVolumeClaim";
    static final String NAMESPACE = "Namespace";
    private static final String DEFINITION = "CustomResourceDefinition";

    static ChartObject of(JsonNode object, String releaseNamespace) {
        var namespace = object.at("/metadata/namespace").asText("");
        return new ChartObject(
                object.path("apiVersion").asText(),
                object.path("kind").asText(),
                namespace.isEmpty() ? releaseNamespace : namespace,
                ApiLists.name(object));
    }

    /** Whether data would go with the object, which is why it is only deleted when asked. */
    boolean holdsData() {
        return kind.equals(DEFINITION) || (apiVersion.equals("v1") && (kind.equals(NAMESPACE) || kind.equals(CLAIM)));
    }

    /** The form that the script {@code helm-objects} takes. */
    String argument() {
        int slash = apiVersion.indexOf('/');
        return namespace + "/" + kind + (slash < 0 ? "" : "." + apiVersion.substring(0, slash)) + "/" + name;
    }

    /** The loss of an object that holds data. */
    Loss loss(String host, String step) {
        return kind.equals(CLAIM)
                ? Loss.of(Loss.OBJECT, host, toString(), step, "the claim is deleted, and its volume may be too")
                : Loss.of(
                        Loss.OBJECT,
                        host,
                        kind + "/" + name,
                        step,
                        kind.equals(NAMESPACE)
                                ? "the namespace is deleted with all that is in it"
                                : "the definition is deleted with all objects of its kind");
    }

    @Override
    public String toString() {
        return namespace + "/" + kind + "/" + name;
    }
}
