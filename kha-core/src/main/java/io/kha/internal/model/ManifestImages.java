package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kha.internal.util.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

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
        var options = YamlText.unlimited();
        var documents = new Composer(new ParserImpl(new YamlText(yaml(text)), options), new Resolver(), options);
        while (documents.checkNode()) {
            images.visit(documents.getNode(), false, Collections.newSetFromMap(new IdentityHashMap<>()));
        }
        return images.found;
    }

    /** Unlike YAML, JSON may have tabs, and objects one after the other. */
    private static String yaml(String text) {
        if (!ManifestShape.isJson(text)) {
            return text;
        }
        try (var objects = new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return objects.readAll().stream().map(ChartValues::json).collect(Collectors.joining("\n---\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // it has just been read
        }
    }

    private void visit(Node node, boolean container, Set<Node> above) {
        if (!above.add(node)) {
            return;
        }
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(item -> visit(item, container, above));
        } else if (node instanceof MappingNode mapping) {
            for (var field : mapping.getValue()) {
                var key = field.getKeyNode() instanceof ScalarNode word ? word.getValue() : "";
                if (key.equals("image") && field.getValueNode() instanceof ScalarNode value) {
                    add(value, container, policy(mapping));
                } else {
                    visit(field.getValueNode(), key.equals("<<") ? container : CONTAINERS.contains(key), above);
                }
            }
        }
        above.remove(node);
    }

    private static String policy(MappingNode container) {
        for (var field : container.getValue()) {
            if (field.getKeyNode() instanceof ScalarNode key
                    && key.getValue().equals("imagePullPolicy")
                    && field.getValueNode() instanceof ScalarNode value
                    && value.getTag().equals(Tag.STR)) {
                return value.getValue();
            }
        }
        return "";
    }

    private void add(ScalarNode value, boolean container, String policy) {
        var name = value.getValue().strip();
        if (value.getTag().equals(Tag.STR)
                && (NameForms.image(name) || (container && NameForms.image(name + ":latest")))) {
            boolean latest = !NameForms.image(name) || name.matches(".*:latest(@.*)?");
            found.merge(name, policy.isEmpty() ? container && latest : policy.equals("Always"), Boolean::logicalOr);
        }
    }
}
