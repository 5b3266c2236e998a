package io.kha.internal.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kha.internal.util.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads the YAML or JSON that a setting has as its text. Problems quote nothing of it. */
public final class GivenDocuments {
    private static final int DEEPEST = 200;
    private static final int MOST_VALUES = 600_000;
    private static final YAMLMapper NUMBERS = new YAMLMapper();

    /** With those that aliases repeat. */
    private int values;

    private GivenDocuments() {}

    /**
     * The documents that are not empty, as Kubernetes reads them. Jackson would take an alias for the text of its name, and {@code no} for a word.
     *
     * @throws YAMLException if the text is not YAML, which that of a valid cluster is
     */
    public static List<JsonNode> read(String text) {
        var options = YamlText.unlimited();
        options.setNestingDepthLimit(DEEPEST);
        var nodes = new Composer(
                new ParserImpl(new YamlText(Tabs.blanked(text, scalar -> true)), options), new Resolver(), options);
        var reader = new GivenDocuments();
        var documents = new ArrayList<JsonNode>();
        while (nodes.checkNode()) {
            documents.add(reader.tree(nodes.getNode(), 0));
        }
        documents.removeIf(document -> document.isNull() || "".equals(document.textValue()));
        return documents;
    }

    private JsonNode tree(Node node, int depth) {
        if (++values > MOST_VALUES || depth > DEEPEST) {
            throw new YAMLException("aliases repeat too much");
        }
        if (node instanceof SequenceNode list) {
            var array = JsonNodeFactory.instance.arrayNode();
            list.getValue().forEach(item -> array.add(tree(item, depth + 1)));
            return array;
        }
        if (!(node instanceof MappingNode mapping)) {
            return scalar(node.getTag(), ((ScalarNode) node).getValue());
        }
        var object = JsonNodeFactory.instance.objectNode();
        for (var field : mapping.getValue()) {
            var value = tree(field.getValueNode(), depth + 1);
            if (field.getKeyNode().getTag().equals(Tag.MERGE)) {
                (value.isArray() ? value : List.of(value)).forEach(merged -> merged.properties()
                        .forEach(each -> object.putIfAbsent(each.getKey(), each.getValue())));
            } else {
                object.set(tree(field.getKeyNode(), depth + 1).asText(), value);
            }
        }
        return object;
    }

    private static JsonNode scalar(Tag tag, String text) {
        var json = JsonNodeFactory.instance;
        if (tag.equals(Tag.INT) || tag.equals(Tag.FLOAT)) {
            try {
                return NUMBERS.readTree(text);
            } catch (JsonProcessingException e) {
                throw new YAMLException("a number cannot be read", e);
            }
        }
        if (tag.equals(Tag.BOOL)) {
            return json.booleanNode(text.matches("(?i)true|yes|on"));
        }
        return tag.equals(Tag.NULL) ? json.nullNode() : json.textNode(text);
    }

    /**
     * The documents of a text; empty, with a problem, if it is not YAML.
     *
     * @param what what the remedy calls the text
     */
    static Optional<List<JsonNode>> all(String where, String what, String text, Findings findings) {
        try {
            return Optional.of(read(text));
        } catch (YAMLException e) {
            var mark = e instanceof MarkedYAMLException marked ? marked.getProblemMark() : null;
            findings.error(
                    where,
                    "the text is not YAML",
                    "correct the " + what + (mark == null ? "" : " near its line " + (mark.getLine() + 1)));
            return Optional.empty();
        }
    }

    /** The only document of a text; empty, with a problem, unless it has the kind and one of the versions. */
    static Optional<JsonNode> configuration(
            String where, String text, String kind, List<String> versions, Findings findings) {
        return all(where, "configuration", text, findings).flatMap(documents -> {
            var remedy = "give one document with apiVersion " + versions.get(0) + " and kind " + kind;
            if (documents.size() != 1 || !documents.get(0).path("kind").asText().equals(kind)) {
                findings.error(where, "the text is not one " + kind, remedy);
                return Optional.empty();
            }
            var version = documents.get(0).path("apiVersion").asText();
            if (!versions.contains(version)) {
                findings.error(
                        where,
                        "this version of Kubernetes does not read the apiVersion " + Shown.quoted(version),
                        remedy);
            }
            return Optional.of(documents.get(0));
        });
    }
}
