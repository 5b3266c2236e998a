package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.objects.Doc;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which objects of a list are asked for. */
public final class Selectors {
    private Selectors() {}

    /** Whether an object is what the query's label and field selectors ask for: equalities, and keys that are there or not. */
    public static boolean match(ObjectNode object, Map<String, String> query) {
        return all(
                        query.getOrDefault("labelSelector", ""),
                        key -> object.path("metadata").path("labels").path(key))
                && all(query.getOrDefault("fieldSelector", ""), key -> object.at("/" + key.replace('.', '/')));
    }

    /** Whether a list has an object of a name whose condition is True. */
    public static boolean has(ObjectNode list, String name, String condition) {
        for (var item : list.path("items")) {
            if (asText(item.at("/metadata/name")).equals(name)) {
                return has(item, condition);
            }
        }
        return false;
    }

    /** Whether a condition of an object is True. */
    public static boolean has(JsonNode object, String condition) {
        return new Doc(object).is(condition);
    }

    private static boolean all(String selector, java.util.function.Function<String, JsonNode> value) {
        for (var term : selector.split(",")) {
            int equals = term.indexOf('=');
            if (equals < 0) {
                if (!term.isBlank()
                        && value.apply(term.strip().replace("!", "")).isMissingNode() != term.contains("!")) {
                    return false;
                }
                continue;
            }
            boolean not = equals > 0 && term.charAt(equals - 1) == '!';
            var key = term.substring(0, not ? equals - 1 : equals).strip();
            var wanted = term.substring(equals + 1).replaceFirst("^=", "").strip();
            if (asText(value.apply(key)).equals(wanted) == not) {
                return false;
            }
        }
        return true;
    }
}
