package io.kha.internal.userfiles;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.NameForms;
import io.kha.internal.util.YamlTrees;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Finds the images of a manifest: those of containers, and any other field {@code image} with a tag or digest, as operators have them. */
public final class ManifestImages {
    private static final Set<String> CONTAINERS = Set.of("containers", "initContainers");

    private final Map<String, Boolean> found = new TreeMap<>();

    private ManifestImages() {}

    /**
     * Returns the names, each with whether a kubelet asks the registry even if it has the image.
     *
     * @param text a manifest without {@link GivenManifest#trouble}
     */
    public static Map<String, Boolean> in(String text) {
        var images = new ManifestImages();
        YamlTrees.ifReadable(text).forEach(document -> images.visit(document, false));
        return images.found;
    }

    private void visit(JsonNode node, boolean container) {
        if (node.isArray()) {
            node.forEach(item -> visit(item, container));
        } else if (node.path("image").isString()) {
            add(
                    asText(node.path("image")).strip(),
                    container,
                    node.path("imagePullPolicy").asString(""));
        }
        node.properties().forEach(field -> visit(field.getValue(), CONTAINERS.contains(field.getKey())));
    }

    private void add(String name, boolean container, String policy) {
        if (NameForms.image(name) || (container && NameForms.image(name + ":latest"))) {
            boolean latest = !NameForms.image(name) || name.matches(".*:latest(@.*)?");
            found.merge(name, policy.isEmpty() ? container && latest : policy.equals("Always"), Boolean::logicalOr);
        }
    }
}
