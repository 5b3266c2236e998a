package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the schema says of a setting, so that a new key needs no rule of its own for merging.
 *
 * @param forms the alternatives; none within values whose keys the author chooses
 */
record Shape(List<Map<?, ?>> forms) {
    static Shape of(Stream<?> schemas) {
        return new Shape(schemas.flatMap(Shape::alternatives).toList());
    }

    private static Stream<Map<?, ?>> alternatives(Object schema) {
        if (!(schema instanceof Map<?, ?> form)) {
            return Stream.empty();
        }
        return form.get("anyOf") instanceof List<?> all ? all.stream().flatMap(Shape::alternatives) : Stream.of(form);
    }

    Shape field(String key) {
        return of(forms.stream().flatMap(form -> Stream.of(keys(form).get(key), form.get("additionalProperties"))));
    }

    Shape item() {
        return of(forms.stream().map(form -> form.get("items")));
    }

    boolean knows(String key) {
        return forms.stream().anyMatch(form -> keys(form).containsKey(key));
    }

    boolean needsName() {
        return !forms.isEmpty()
                && forms.stream().allMatch(form -> required(form).contains("name"));
    }

    /** Whether the keys of two mappings choose different alternatives, each of which is known by its first required key. */
    boolean excludes(Set<String> one, Set<String> other) {
        var chosen = forms.stream()
                .flatMap(form -> required(form).stream().limit(1).map(Object::toString))
                .filter(key -> one.contains(key) || other.contains(key))
                .toList();
        return !one.containsAll(chosen)
                && forms.stream().noneMatch(form -> keys(form).keySet().containsAll(chosen));
    }

    private static Map<?, ?> keys(Map<?, ?> form) {
        return form.get("properties") instanceof Map<?, ?> keys ? keys : Map.of();
    }

    private static List<?> required(Map<?, ?> form) {
        return form.get("required") instanceof List<?> keys ? keys : List.of();
    }
}
