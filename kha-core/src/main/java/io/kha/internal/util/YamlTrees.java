package io.kha.internal.util;

import static io.kha.internal.util.JsonTrees.JSON;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads YAML as trees to look things up in and to change. */
public final class YamlTrees {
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
        } catch (UnreadableYaml _) {
            return List.of();
        }
    }
}
