package io.kha.internal.util;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/** What {@link YamlDocuments#read} gives, as trees to look things up in and to change. */
public final class YamlTrees {
    private static final ObjectMapper JSON = new ObjectMapper();

    private YamlTrees() {}

    /** Throws {@link UnreadableYaml} if the text cannot be read. */
    public static List<JsonNode> read(String text) {
        return YamlDocuments.read(text).stream()
                .<JsonNode>map(JSON::valueToTree)
                .toList();
    }

    /** None if the text cannot be read. */
    public static List<JsonNode> ifReadable(String text) {
        try {
            return read(text);
        } catch (UnreadableYaml e) {
            return List.of();
        }
    }
}
