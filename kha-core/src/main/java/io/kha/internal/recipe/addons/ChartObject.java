package io.kha.internal.recipe.addons;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Loss;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.stream.Stream;

/**
 * An object of a release.
 *
 * @param namespace the release's, if the object names none or belongs to none
 */
record ChartObject(String apiVersion, String kind, String namespace, String name) {
    static final String CLAIM = "PersistentVolumeClaim";
    static final String NAMESPACE = "Namespace";
    static final String DEFINITION = "CustomResourceDefinition";
    private static final String VOLUME = "PersistentVolume";

    static ChartObject of(JsonNode object, String releaseNamespace) {
        var namespace = object.at("/metadata/namespace").asText("");
        return new ChartObject(
                object.path("apiVersion").asText(),
                object.path("kind").asText(),
                namespace.isEmpty() ? releaseNamespace : namespace,
                ApiLists.name(object));
    }

    /** The objects of a document: its items if it is a list, otherwise itself. */
    static Stream<JsonNode> unlisted(JsonNode document) {
        return document.path("kind").asText().endsWith("List") && document.has("items")
                ? Lists.stream(document.path("items"))
                : Stream.of(document);
    }

    /** Whether data would go with the object, which is why it is only deleted when asked. */
    boolean holdsData() {
        return kind.equals(DEFINITION)
                || (apiVersion.equals("v1") && List.of(NAMESPACE, CLAIM, VOLUME).contains(kind));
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
                        switch (kind) {
                            case NAMESPACE -> "the namespace is deleted with all that is in it";
                            case VOLUME -> "the volume is deleted, and its data may be too";
                            default -> "the definition is deleted with all objects of its kind";
                        });
    }

    @Override
    public String toString() {
        return namespace + "/" + kind + "/" + name;
    }
}
