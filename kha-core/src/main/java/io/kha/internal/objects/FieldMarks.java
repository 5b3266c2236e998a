package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.orMissing;

import io.kha.internal.util.TextDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A short mark for each field of a manifest's object, which kha keeps in the cluster. The API keeps no trace of a field that somebody has
 * removed, so only the marks tell it from one that the next manifest adds.
 */
public final class FieldMarks {
    private static final int LENGTH = 6;
    /** One object must not take the room of all others. */
    private static final int MOST = 10_000;

    /** What tells the items of a list apart. Lists without any of these mostly belong to one manager, who is known if they change. */
    private static final List<String> KEYS = List.of("mountPath", "name", "containerPort", "port", "ip", "topologyKey");

    /**
     * A field of a manifest.
     *
     * @param name as {@link ObjectChanges} has it, without the keys of items
     * @param blank whether its value is one that the API may drop by itself, such as false
     */
    public record Field(String mark, String name, boolean blank, boolean absent) {}

    private FieldMarks() {}

    public static String of(String object) {
        return fields(object, "{}").stream().map(Field::mark).limit(MOST).collect(Collectors.joining());
    }

    /** The fields of a manifest's object that an earlier manifest had too, and that the cluster's object lacks. */
    public static List<Field> removed(String marks, String wanted, String live) {
        var earlier = Set.copyOf(List.of(marks.split("(?<=\\G.{" + LENGTH + "})", -1)));
        return fields(wanted, live).stream()
                .filter(field -> field.absent() && earlier.contains(field.mark()))
                .toList();
    }

    private static List<Field> fields(String wanted, String live) {
        var all = new ArrayList<Field>();
        collect("", "", orMissing(wanted), orMissing(live), all);
        return all;
    }

    private static void collect(String path, String name, JsonNode given, JsonNode live, List<Field> into) {
        var there = children(live);
        children(given).forEach((key, value) -> {
            var below = given.isArray() ? name + "[]" : (name.isEmpty() ? "" : name + ".") + key;
            if (value.isNull()
                    || below.matches("apiVersion|kind|status|metadata.(name|namespace|annotations.io.kha/digest)")) {
                return;
            }
            // A blank value that the next manifest fills is new, even if the API has dropped it.
            boolean blank = ObjectChanges.isBlank(value);
            var mark = TextDigest.of(blank + path + "/" + key);
            into.add(new Field(
                    mark.substring(0, LENGTH), below, blank, !there.containsKey(key) && !live.isMissingNode()));
            collect(path + "/" + key, below, value, there.getOrDefault(key, MissingNode.getInstance()), into);
        });
    }

    private static Map<String, JsonNode> children(JsonNode parent) {
        var all = new LinkedHashMap<String, JsonNode>();
        if (parent.isArray()) {
            parent.forEach(item -> KEYS.stream()
                    .filter(item::has)
                    .findFirst()
                    .ifPresent(key -> all.putIfAbsent(asText(item.path(key)), item)));
        }
        parent.properties().forEach(field -> all.put(field.getKey(), field.getValue()));
        return all;
    }
}
