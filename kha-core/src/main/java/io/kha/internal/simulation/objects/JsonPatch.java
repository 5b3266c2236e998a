package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** RFC 6902, for the fields of objects. As in the API, a field that is missing passes the test for null. */
public final class JsonPatch {
    private JsonPatch() {}

    /** Returns false if a test fails or a path does not exist; then the target is to be thrown away. */
    public static boolean apply(ObjectNode target, JsonNode patch) {
        for (var op : patch) {
            var path = JsonPointer.compile(asText(op.path("path")));
            if (target.at(path.head()) instanceof ArrayNode list) {
                if (!asText(op.path("op")).equals("remove")) {
                    throw new IllegalStateException("the simulated API only removes single items of a list");
                }
                if (list.remove(path.last().getMatchingIndex()) == null) {
                    return false;
                }
                continue;
            }
            if (!(target.at(path.head()) instanceof ObjectNode parent)) {
                return false;
            }
            var field = path.last().getMatchingProperty();
            var value = op.path("value");
            boolean done = switch (asText(op.path("op"))) {
                case "test" -> parent.has(field) ? parent.get(field).equals(value) : value.isNull();
                case "remove" -> parent.remove(field) != null;
                case "replace" -> parent.replace(field, value.deepCopy()) != null;
                case "add" -> {
                    parent.set(field, value.deepCopy());
                    yield true;
                }
                default -> throw new IllegalStateException("the simulated API knows no " + op.path("op"));
            };
            if (!done) {
                return false;
            }
        }
        return true;
    }
}
