package io.kha.internal.simulation.base;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Resources;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Documents in JSON, or in YAML, which is more of it. */
public final class Json {
    private static final YAMLMapper YAML =
            YAMLMapper.builder(JsonTrees.yamlFactory().build()).build();

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The one document of a text. */
    public static ObjectNode read(String text) {
        if (text.startsWith("{\"")) { // the parser for YAML takes many times as long
            try {
                return (ObjectNode) JSON.readTree(text);
            } catch (JacksonException _) {
                return one(text);
            }
        }
        return one(text);
    }

    private static ObjectNode one(String text) {
        var all = readAll(text);
        if (all.size() != 1) {
            throw new IllegalArgumentException("not one document but " + all.size());
        }
        return all.getFirst();
    }

    /** The documents of a text that hold something. */
    public static List<ObjectNode> readAll(String text) {
        try {
            return YamlTrees.read(text).stream()
                    .filter(JsonNode::isObject)
                    .map(ObjectNode.class::cast)
                    .collect(Collectors.toCollection(ArrayList::new));
        } catch (UnreadableYaml e) {
            throw new IllegalArgumentException("not YAML: " + e.getMessage(), e);
        }
    }

    public static String yaml(ObjectNode document) {
        return YAML.writeValueAsString(document);
    }

    /** The documents of a template, with its {@code ${names}} put in. */
    public static List<ObjectNode> template(String name, Map<String, String> values) {
        return readAll(text(name, values));
    }

    /** The text of a template, with its {@code ${names}} put in. */
    public static String text(String name, Map<String, String> values) {
        var text = Resources.text(Json.class, name);
        for (var value : values.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        return text;
    }

    /** The text with sorted keys, so that equal documents give equal bytes. */
    public static String sorted(ObjectNode document) {
        return JSON.writer()
                .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .writeValueAsString(JSON.treeToValue(document, Object.class));
    }
}
