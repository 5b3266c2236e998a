package io.kha.internal.simulation.base;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.kha.internal.util.Resources;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlTrees;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Documents in JSON, or in YAML, which is more of it. */
public final class Json {
    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .build());
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .disable(JsonFactory.Feature.USE_THREAD_LOCAL_FOR_BUFFER_RECYCLING)
            .build());

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The one document of a text. */
    public static ObjectNode read(String text) {
        if (text.startsWith("{\"")) { // the parser for YAML takes many times as long
            try {
                return (ObjectNode) JSON.readTree(text);
            } catch (JsonProcessingException e) {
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
        return all.get(0);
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
        try {
            return YAML.writeValueAsString(document);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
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
        try {
            return JSON.writer()
                    .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .writeValueAsString(JSON.treeToValue(document, Object.class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static List<String> texts(JsonNode list) {
        var texts = new ArrayList<String>();
        list.forEach(t -> texts.add(t.asText()));
        return texts;
    }

    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
