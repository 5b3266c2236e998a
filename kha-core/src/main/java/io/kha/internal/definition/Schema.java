package io.kha.internal.definition;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Generates the JSON Schema of a cluster's definition. */
public final class Schema {
    /** Keys of the top level that kha ignores: the schema for editors, and places to keep anchors. */
    static final String NOT_SETTINGS = "^(\\$schema|x-.*)$";

    private Schema() {}

    /** Returns the schema as JSON. */
    public static String text() {
        return text(Settings.CLUSTER.schema());
    }

    /** Returns the schema of a file that is only a part of a definition, as {@link Overlay} takes it. */
    public static String partialText() {
        return text(partial(Settings.CLUSTER.schema()));
    }

    private static Map<String, Object> partial(Map<?, ?> whole) {
        var schema = of();
        whole.forEach((name, value) -> schema.put(name.toString(), value));
        schema.remove("required");
        if (whole.get("anyOf") instanceof List<?> forms) {
            schema.put(
                    "anyOf",
                    forms.stream().map(form -> partial((Map<?, ?>) form)).toList());
        }
        if (whole.get("properties") instanceof Map<?, ?> keys) {
            var optional = of();
            keys.forEach((key, value) -> optional.put(key.toString(), removable((Map<?, ?>) value)));
            schema.put("properties", optional);
        }
        if (whole.get("additionalProperties") instanceof Map<?, ?> values) {
            schema.put("additionalProperties", removable(values));
        }
        if (whole.get("items") instanceof Map<?, ?> entry
                && Shape.of(Stream.of(entry)).needsName()) {
            var removal = of(
                    "type",
                    "object",
                    "required",
                    List.of("name", "remove"),
                    "properties",
                    of("remove", of("const", true)));
            schema.put("items", of("required", List.of("name"), "anyOf", List.of(partial(entry), removal)));
        }
        return schema;
    }

    private static Map<String, Object> removable(Map<?, ?> value) {
        return of("anyOf", List.of(partial(value), of("type", "null")));
    }

    private static String text(Map<String, Object> settings) {
        var schema = of(
                "$schema",
                "http://json-schema.org/draft-07/schema#",
                "title",
                "The definition of a Kubernetes cluster for kha");
        schema.putAll(settings);
        var bases = of(
                "description",
                "One or more base files. This file inherits their settings and can override them.",
                "type",
                List.of("string", "array"));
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
