package io.kha.internal.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kha.internal.util.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** The Secrets among the objects of a manifest, such as the private keys that {@code helm template} makes for Cilium. */
public final class ManifestSecrets {
    /** A value in the {@code data} or {@code stringData} of a Secret, with the name of that Secret. */
    public record Found(String secret, String value) {
        @Override
        public String toString() {
            return secret;
        }
    }

    private ManifestSecrets() {}

    /** Returns the values of all Secrets in the manifest of a valid cluster. */
    public static List<Found> in(String manifest) {
        var found = new ArrayList<Found>();
        if (manifest.contains("Secret")) {
            eachObject(manifest, object -> add(object, found));
        }
        return found;
    }

    /** Goes through the objects of a manifest, and those in its lists. */
    static void eachObject(String manifest, Consumer<JsonNode> action) {
        if (ManifestShape.isJson(manifest)) {
            try (var documents = new JsonMapper().readerFor(JsonNode.class).<JsonNode>readValues(manifest)) {
                documents.readAll().forEach(document -> visit(document, action));
            } catch (JsonProcessingException e) {
                return; // a value that is too long for Jackson, and far too long for the API
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return;
        }
        var options = YamlText.unlimited();
        var documents = new Composer(new ParserImpl(new YamlText(manifest), options), new Resolver(), options);
        try {
            while (documents.checkNode()) {
                visit(tree(documents.getNode()), action);
            }
        } catch (YAMLException e) {
            return; // the plan refuses such a manifest
        }
    }

    private static void visit(JsonNode object, Consumer<JsonNode> action) {
        object.path("items").forEach(item -> visit(item, action));
        action.accept(object);
    }

    /** All values are texts, as they are written. */
    private static JsonNode tree(Node node) {
        var json = JsonNodeFactory.instance;
        if (node instanceof MappingNode mapping) {
            var object = json.objectNode();
            mapping.getValue()
                    .forEach(field -> object.set(tree(field.getKeyNode()).asText(), tree(field.getValueNode())));
            return object;
        }
        if (node instanceof SequenceNode list) {
            return json.arrayNode()
                    .addAll(list.getValue().stream().map(ManifestSecrets::tree).toList());
        }
        return node.getTag().equals(Tag.NULL) ? json.nullNode() : json.textNode(((ScalarNode) node).getValue());
    }

    private static void add(JsonNode object, List<Found> found) {
        if (object.path("kind").asText().equals("Secret")) {
            for (var field : List.of("data", "stringData")) {
                for (var value : object.path(field)) {
                    if (!value.isNull() && !value.asText().isEmpty()) {
                        found.add(new Found(object.at("/metadata/name").asText(), value.asText()));
                    }
                }
            }
        }
    }
}
