package io.kha.internal.definition;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the JSON Schema of a cluster's definition. */
public final class Schema {
    /** Keys of the top level that kha ignores: the schema for editors, and places to keep anchors. */
    static final String NOT_SETTINGS = "^(\\$schema|x-.*)$";

    private Schema() {}

    /** Returns the schema as JSON. */
    public static String text() {
        var schema = of(
                "$schema",
                "http://json-schema.org/draft-07/schema#",
                "title",
                "The definition of a Kubernetes cluster for kha");
        schema.putAll(Settings.CLUSTER.schema());
        var bases =
                of("description", "The file or files that this one is laid over.", "type", List.of("string", "array"));
        schema.put("patternProperties", of(NOT_SETTINGS, of(), "^" + Layers.EXTENDS + "$", bases));
        return DocumentWriter.json(schema);
    }

    /** Returns a part of a schema from names and values, in this order. */
    static Map<String, Object> of(Object... namesAndValues) {
        var schema = new LinkedHashMap<String, Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            schema.put(namesAndValues[i].toString(), namesAndValues[i + 1]);
        }
        return schema;
    }
}
