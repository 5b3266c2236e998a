package io.kha.internal.simulation.objects;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How the API puts a patch into an object. */
public final class Merges {
    private Merges() {}

    /** RFC 7386: null removes, objects are merged, all else takes its place. */
    public static void merge(ObjectNode target, ObjectNode patch) {
        for (Map.Entry<String, JsonNode> field : patch.properties()) {
            if (field.getValue().isNull()) {
                target.remove(field.getKey());
            } else if (field.getValue() instanceof ObjectNode inner) {
                merge(target.get(field.getKey()) instanceof ObjectNode o ? o : target.putObject(field.getKey()), inner);
            } else {
                target.set(field.getKey(), field.getValue().deepCopy());
            }
        }
    }

    /** Merges as an apply or a strategic merge does: objects, and items of lists that have names. */
    public static void apply(ObjectNode target, ObjectNode patch) {
        for (Map.Entry<String, JsonNode> field : patch.properties()) {
            var old = target.get(field.getKey());
            if (field.getValue().isNull()) {
                target.remove(field.getKey());
            } else if (field.getValue() instanceof ObjectNode inner) {
                apply(old instanceof ObjectNode o ? o : target.putObject(field.getKey()), inner);
            } else if (field.getValue() instanceof ArrayNode list
                    && old instanceof ArrayNode items
                    && named(list)
                    && named(items)) {
                list.forEach(item -> item(items, (ObjectNode) item));
            } else {
                target.set(field.getKey(), field.getValue().deepCopy());
            }
        }
    }

    private static void item(ArrayNode items, ObjectNode item) {
        for (var there : items) {
            if (there.path("name").equals(item.path("name"))) {
                apply((ObjectNode) there, item);
                return;
            }
        }
        items.add(item.deepCopy());
    }

    static boolean named(ArrayNode list) {
        for (var item : list) {
            if (!item.has("name") || item.has("served")) { // a CRD's versions are atomic
                return false;
            }
        }
        return !list.isEmpty();
    }
}
