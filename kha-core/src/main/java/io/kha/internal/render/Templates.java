package io.kha.internal.render;

import io.kha.internal.util.Resources;
import io.kha.internal.util.YamlTrees;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** Reads the resource files of this package. */
public final class Templates {
    private static final String INCLUDE = "\n# include static-pods.sh\n";
    private static final Map<String, List<JsonNode>> MANIFESTS = new ConcurrentHashMap<>();

    private Templates() {}

    /** A copy of the objects in a manifest, which is parsed only once. */
    static List<JsonNode> objects(String name) {
        return MANIFESTS.computeIfAbsent(name, _ -> YamlTrees.read(text(name))).stream()
                .<JsonNode>map(JsonNode::deepCopy)
                .toList();
    }

    /** The text of a file, with the shell functions that it includes. */
    public static String text(String name) {
        var text = Resources.text(Templates.class, name);
        return text.contains(INCLUDE) ? text.replace(INCLUDE, "\n" + ScriptText.of("static-pods")) : text;
    }
}
