package io.kha.scenarios;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.YamlTrees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Carries out a remedy's edit on the text of a definition, as a program would that knows no key. */
final class DefinitionEdits {

    private DefinitionEdits() {}

    static Cluster apply(Cluster cluster, String id, String path, String yaml) {
        return Definition.parse(apply(Definition.toJson(cluster), id, path, yaml));
    }

    static String apply(String definition, String id, String path, String yaml) {
        var root = JsonTrees.JSON.createObjectNode();
        root.set("top", parse(definition));
        var keys = List.of((path.isEmpty() ? "top" : "top." + path).split("\\.", -1));
        var parent = root;
        for (var key : keys.subList(0, keys.size() - 1)) {
            parent = parent.withObjectProperty(key);
        }
        var key = keys.getLast();
        switch (id) {
            case "set" -> parent.set(key, parse(yaml));
            case "remove" -> parent.remove(key);
            case "add", "merge" -> merge(parent, key, parse(yaml));
            default -> throw new AssertionError("no such edit: " + id);
        }
        return root.path("top").toString();
    }

    private static JsonNode parse(String yaml) {
        return YamlTrees.read(yaml).getFirst();
    }

    private static void merge(ObjectNode parent, String key, JsonNode value) {
        if (value.isObject()) {
            value.properties().forEach(it -> merge(parent.withObjectProperty(key), it.getKey(), it.getValue()));
        } else if (value.isArray()) {
            value.forEach(parent.withArrayProperty(key)::add);
        } else {
            parent.set(key, value);
        }
    }
}
