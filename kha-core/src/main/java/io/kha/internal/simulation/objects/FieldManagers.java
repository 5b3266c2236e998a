package io.kha.internal.simulation.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Server-side apply, and an object's {@code managedFields}. An object has them from its first apply on, like one that is older than
 * Kubernetes 1.18. Every apply is forced.
 */
public final class FieldManagers {
    private static final Set<String> UNMANAGED =
            Set.of("name", "namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "managedFields");

    private record Manager(String name, String operation) {}

    private final Map<Manager, Set<List<String>>> fields = new LinkedHashMap<>();
    private final Map<Manager, String> times = new LinkedHashMap<>();

    private FieldManagers(ObjectNode object) {
        for (var entry : object.at("/metadata/managedFields")) {
            var manager = new Manager(asText(entry.path("manager")), asText(entry.path("operation")));
            read(entry.path("fieldsV1"), List.of(), of(manager));
            times.put(manager, asText(entry.path("time")));
        }
    }

    /** The object after an apply. It loses the fields that only this manager had, and now leaves out. */
    public static ObjectNode applied(ObjectNode old, ObjectNode patch, String name, String time) {
        var managers = new FieldManagers(old);
        if (managers.fields.isEmpty()) {
            managers.of(new Manager("before-first-apply", "Update"))
                    .addAll(values(old).keySet());
        }
        var manager = new Manager(name, "Apply");
        var dropped = new HashSet<>(managers.of(manager));
        var given = values(patch).keySet();
        managers.fields.put(manager, new LinkedHashSet<>(given));
        managers.fields.values().forEach(dropped::removeAll);
        var next = old.deepCopy();
        dropped.forEach(field -> remove(next, field));
        Merges.apply(next, patch);
        // The API converts these after it has noted their manager, so nobody has the keys in data.
        if (asText(patch.path("kind")).equals("Secret") && next.remove("stringData") instanceof ObjectNode texts) {
            texts.properties()
                    .forEach(text ->
                            next.withObject("/data").put(text.getKey(), Base64Text.encode(asText(text.getValue()))));
        }
        var changed = changed(old, next);
        if (patch.has("stringData")) {
            changed.removeIf(field -> field.getFirst().equals("f:data") && !given.contains(field));
        }
        managers.fields.values().forEach(own -> own.removeAll(changed));
        managers.of(manager).addAll(given);
        if (!old.equals(next) || !managers.times.containsKey(manager)) {
            managers.times.put(manager, time);
        }
        managers.write(next);
        return next;
    }

    /** Gives the fields that any other request has changed to one manager, unless the request has set the managers itself. */
    static void updated(ObjectNode old, ObjectNode next, String time) {
        var before = old.at("/metadata/managedFields");
        var now = next.at("/metadata/managedFields");
        if (before.isMissingNode() || !(now.isMissingNode() || now.equals(before)) || old.equals(next)) {
            return;
        }
        updated(old, next, "simulated-client", time);
    }

    /** The same for a request that names its manager. */
    public static void updated(ObjectNode old, ObjectNode next, String name, String time) {
        var managers = new FieldManagers(old);
        var changed = changed(old, next);
        managers.fields.values().forEach(own -> own.removeAll(changed));
        changed.retainAll(values(next).keySet());
        var manager = new Manager(name, "Update");
        if (managers.of(manager).addAll(changed)) {
            managers.times.put(manager, time);
        }
        managers.write(next);
    }

    private Set<List<String>> of(Manager manager) {
        return fields.computeIfAbsent(manager, _ -> new LinkedHashSet<>());
    }

    private static Set<List<String>> changed(ObjectNode old, ObjectNode next) {
        var before = values(old);
        var after = values(next);
        var changed = new LinkedHashSet<>(Lists.concat(before.keySet(), after.keySet()));
        changed.removeIf(field -> before.containsKey(field) && before.get(field).equals(after.get(field)));
        return changed;
    }

    private static Map<List<String>, JsonNode> values(ObjectNode object) {
        var own = object.deepCopy().remove(List.of("apiVersion", "kind", "status"));
        own.withObject("/metadata").remove(UNMANAGED);
        var values = new LinkedHashMap<List<String>, JsonNode>();
        collect(own, List.of(), values);
        return values;
    }

    private static void collect(JsonNode node, List<String> field, Map<List<String>, JsonNode> values) {
        if (node.isObject()) {
            node.properties().forEach(it -> collect(it.getValue(), Lists.with(field, "f:" + it.getKey()), values));
        } else if (node instanceof ArrayNode list && Merges.named(list)) {
            list.forEach(item -> collect(item, Lists.with(field, key(item)), values));
        } else if (!node.isNull()) {
            values.put(field, node);
        }
    }

    private static String key(JsonNode item) {
        return "k:" + Json.object().set("name", item.path("name"));
    }

    /** An item goes with its name, and a map or a list with its last part. */
    private static void remove(JsonNode node, List<String> field) {
        var rest = field.subList(1, field.size());
        if (node instanceof ObjectNode object) {
            var name = field.getFirst().substring(2);
            if (!rest.isEmpty()) {
                remove(object.path(name), rest);
            }
            if (rest.isEmpty() || object.path(name).isEmpty()) {
                object.remove(name);
            }
        } else if (node instanceof ArrayNode list) {
            var left = new ArrayList<JsonNode>();
            for (var item : list) {
                if (key(item).equals(field.getFirst()) && !rest.isEmpty()) {
                    remove(item, rest);
                }
                if (item.has("name") || !item.isObject()) {
                    left.add(item);
                }
            }
            list.removeAll().addAll(left);
        }
    }

    private static void read(JsonNode tree, List<String> field, Set<List<String>> into) {
        tree.properties().forEach(it -> read(it.getValue(), Lists.with(field, it.getKey()), into));
        if (tree.isEmpty() && !field.isEmpty()) {
            into.add(field);
        }
    }

    private void write(ObjectNode object) {
        var entries = object.withObject("/metadata").putArray("managedFields");
        fields.values().removeIf(Set::isEmpty);
        fields.forEach((manager, own) -> {
            var tree = entries.addObject()
                    .put("manager", manager.name())
                    .put("operation", manager.operation())
                    .put("time", times.getOrDefault(manager, "1970-01-01T00:00:00Z"))
                    .put("fieldsType", "FieldsV1")
                    .putObject("fieldsV1");
            for (var field : own) {
                var node = tree;
                for (var key : field) {
                    node = node.withObjectProperty(key);
                }
            }
        });
    }
}
