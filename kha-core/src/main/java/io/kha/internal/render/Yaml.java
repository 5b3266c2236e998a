package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.util.DocumentText;
import java.util.ArrayList;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.core.util.Separators.Spacing;
import tools.jackson.databind.JsonNode;

/** Writes the trees of configuration files as YAML and JSON. */
final class Yaml {
    private Yaml() {}

    /** Writes several documents into one text. */
    static String write(Tree... documents) {
        var texts = new ArrayList<String>();
        for (var document : documents) {
            texts.add(write(document.fields()));
        }
        return String.join("---\n", texts);
    }

    /** Writes one document. */
    static String write(Map<String, Object> document) {
        return DocumentText.yaml(document);
    }

    /** Writes one document as indented JSON. */
    static String json(Tree document) {
        return DocumentText.json(document.fields(), Spacing.BOTH);
    }

    /** Converts a document to maps, lists and scalars. */
    static Map<String, Object> tree(JsonNode document) {
        return JSON.convertValue(document, new TypeReference<>() {});
    }
}
