package io.kha.internal.recipe.drift;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.step.Fleet;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One setting that somebody has changed in a node's file.
 *
 * @param keptBy the part of a definition that has the same effect, without secrets; empty if there is none
 */
record Edit(String path, String name, boolean removed, Optional<JsonNode> keptBy) {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/][\\w./-]*");

    /** A value below these keys. */
    static JsonNode below(Object value, String... keys) {
        for (int i = keys.length - 1; i >= 0; i--) {
            value = Map.of(keys[i], value);
        }
        return JsonTrees.JSON.valueToTree(value);
    }

    /** YAML in one line, as messages are. */
    static String line(JsonNode node) {
        if (node.isArray()) {
            return Lists.stream(node).map(Edit::line).collect(Collectors.joining(", ", "[", "]"));
        }
        return node.isObject()
                ? "{" + fields(node) + "}"
                : PLAIN.matcher(node.asText()).matches() ? node.asText() : node.toString();
    }

    private static String fields(JsonNode node) {
        return node.properties().stream()
                .map(field -> line(new TextNode(field.getKey())) + ": " + line(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    String verb() {
        return removed ? "was removed by hand" : "was set by hand";
    }

    String howToKeep(Fleet fleet) {
        return keptBy.map(Edit::fields)
                .map(yaml -> "to keep it, " + Remedy.MERGE_SETTINGS.in(fleet, yaml)
                        + (yaml.contains(SecretRule.MASK) ? " with the file's value for the asterisks" : "")
                        + ", and apply that before any other change")
                .orElse(
                        removed
                                ? "to keep that, take it out of the definition if it is there"
                                : "no setting of the definition can keep it");
    }
}
