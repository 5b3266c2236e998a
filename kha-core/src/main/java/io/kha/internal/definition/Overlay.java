package io.kha.internal.definition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lays documents over each other. Mappings merge by key, and entries that need a name by that; null removes, and all else is replaced. */
record Overlay(ReadContext context) {
    static Value.Fields of(List<Value.Fields> documents, ReadContext context) {
        var shape = Shape.of(Stream.of(Settings.CLUSTER.schema()));
        Value all = documents.getFirst();
        for (var later : documents.subList(1, documents.size())) {
            all = new Overlay(context).merged(all, later, shape);
        }
        all = context.placed(all, ""); // a copy, whose lists can be changed
        new LeavingHosts(documents, context).move(all);
        context.forgetPositions();
        return (Value.Fields) context.placed(all, "");
    }

    private Value merged(@Nullable Value earlier, Value later, Shape shape) {
        if (later instanceof Value.Fields mapping) {
            return earlier instanceof Value.Fields old
                            && !shape.excludes(
                                    old.fields().keySet(), mapping.fields().keySet())
                    ? fields(old.fields(), mapping, later.position().over(old.position()), shape)
                    : fields(Map.of(), mapping, later.position(), shape);
        }
        if (later instanceof Value.Items list
                && !list.items().isEmpty()
                && shape.item().needsName()) {
            return earlier instanceof Value.Items old
                    ? entries(old.items(), list, later.position().over(old.position()), shape.item())
                    : entries(List.of(), list, later.position(), shape.item());
        }
        return later;
    }

    private Value fields(Map<String, Value> earlier, Value.Fields later, Position position, Shape shape) {
        var all = new LinkedHashMap<>(earlier);
        later.fields().forEach((key, value) -> {
            var old = earlier.get(key);
            if (value instanceof Value.Scalar word
                    && word.isEmpty()
                    && !word.text().isEmpty()) {
                if (all.remove(key) == null && !shape.knows(key)) {
                    nothingToRemove(value);
                }
            } else if (old == null || old.isEmpty()) {
                all.put(key, merged(null, value, shape.field(key)));
            } else if (value.isEmpty()) { // its lines may only be commented out
                error(
                        value,
                        "the value is missing",
                        "write null to remove what " + old.position().layer() + " has, or remove the key to keep it");
            } else if (key.equals("values")
                    && shape.knows(key)
                    && (old instanceof Value.Fields) != (value instanceof Value.Fields)) {
                error(
                        value,
                        "these chart values cannot be merged with the values at "
                                + old.position().withFile(),
                        "write a mapping in both files, or list all files here, as in values: [common.yaml, prod.yaml]");
            } else {
                all.put(key, merged(old, value, shape.field(key)));
            }
        });
        return new Value.Fields(later.where(), position, all);
    }

    private Value entries(List<Value> earlier, Value.Items later, Position position, Shape shape) {
        var all = new LinkedHashMap<Integer, Value>();
        var places = new HashMap<String, Integer>();
        for (var entry : earlier) {
            places.put(text(entry, "name"), all.size());
            all.put(all.size(), entry);
        }
        places.remove("");
        int end = earlier.size();
        for (var entry : later.items()) {
            var known = places.remove(text(entry, "name")); // a second of that name stays for the checks
            int place = known == null ? end++ : known;
            if (!text(entry, "remove").equals("true")) {
                all.put(place, merged(all.get(place), entry, shape));
            } else if (all.remove(place) == null) {
                nothingToRemove(entry);
            }
        }
        return new Value.Items(later.where(), position, new ArrayList<>(all.values()));
    }

    static String text(Value mapping, String key) {
        return mapping instanceof Value.Fields it && it.fields().get(key) instanceof Value.Scalar value
                ? value.text()
                : "";
    }

    private void nothingToRemove(Value value) {
        error(
                value,
                "no earlier file of the definition has this setting, so this later file cannot remove it",
                "correct its name, or the order of the files");
    }

    /** Marks no setting as invalid, since the numbers of entries will change. */
    private void error(Value value, String what, String remedy) {
        context.error(value.position(), value.where(), what, remedy);
    }
}
