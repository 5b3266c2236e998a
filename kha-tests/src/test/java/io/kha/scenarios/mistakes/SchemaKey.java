package io.kha.scenarios.mistakes;

import io.kha.Definition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A place for a value that the schema of definitions has.
 *
 * @param description its own, or that of the nearest key above it
 */
record SchemaKey(List<Level> way, JsonNode schema, String description) {
    static final String ITEM = "[]";
    static final String ENTRY = "*";
    static final List<SchemaKey> ALL = new SchemaKey(List.of(), Checkout.tree(Definition.schema()), "")
            .beneath()
            .toList();

    /** A step to a key, an {@link #ITEM} or an {@link #ENTRY} of a value that has this form. */
    record Level(JsonNode form, String step) {}

    /** The forms that a value may have. */
    static List<JsonNode> forms(JsonNode schema) {
        return schema.has("anyOf")
                ? schema.path("anyOf")
                        .valueStream()
                        .flatMap(each -> forms(each).stream())
                        .toList()
                : List.of(schema);
    }

    private Stream<SchemaKey> beneath() {
        var keys = new ArrayList<SchemaKey>();
        for (var form : forms(schema)) {
            form.path("properties").forEachEntry((name, its) -> keys.add(child(form, name, its)));
            keys.add(child(form, ITEM, form.path("items")));
            keys.add(child(form, ENTRY, form.path("additionalProperties")));
        }
        return keys.stream()
                .filter(key -> key.schema.isObject())
                .flatMap(key -> Stream.concat(Stream.of(key), key.beneath()));
    }

    SchemaKey child(JsonNode form, String step, JsonNode its) {
        return new SchemaKey(
                Stream.concat(way.stream(), Stream.of(new Level(form, step))).toList(),
                its,
                its.path("description").asString(description));
    }

    /** Whether a path of a document, with {@link #ITEM} for each index, leads here. */
    boolean isAt(List<String> path) {
        return path.size() == way.size()
                && IntStream.range(0, path.size())
                        .allMatch(i -> List.of(path.get(i), ENTRY).contains(way.get(i).step));
    }

    @Override
    public String toString() {
        return way.stream().map(Level::step).collect(Collectors.joining("."));
    }
}
