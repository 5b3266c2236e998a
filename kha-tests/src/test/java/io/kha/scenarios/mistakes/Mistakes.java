package io.kha.scenarios.mistakes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Draws what can happen to a checkout. */
final class Mistakes {
    /** Keys with one description, such as all that are named {@code env}, share one chance. */
    private static final List<List<SchemaKey>> KEYS = List.copyOf(SchemaKey.ALL.stream()
            .collect(Collectors.groupingBy(SchemaKey::description, LinkedHashMap::new, Collectors.toList()))
            .values());

    /** For values in mappings of which the schema knows no keys. */
    private static final SchemaKey FREE = new SchemaKey(List.of(), Checkout.tree("type: [string, number]"), "any");

    record Mistake(String what, Supplier<Checkout> result) {}

    /** Where a value of the definition is: its parent's pointer, and its name or index there. */
    private record Place(String parent, String name, List<String> path, JsonNode value) {
        @Override
        public String toString() {
            return parent + "/" + name;
        }
    }

    private final Random random;
    private final Checkout checkout;
    private final JsonNode definition;
    private final Values values;
    private final List<Place> places = new ArrayList<>();

    Mistakes(Random random, Checkout checkout) {
        this.random = random;
        this.checkout = checkout;
        this.definition = checkout.definition();
        this.values = new Values(random, checkout);
        collect("", List.of(), definition);
    }

    private void collect(String pointer, List<String> path, JsonNode node) {
        node.forEachEntry((name, value) -> add(pointer, name, path, name, value));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            add(pointer, String.valueOf(i), path, SchemaKey.ITEM, node.get(i));
        }
    }

    private void add(String parent, String name, List<String> above, String step, JsonNode value) {
        var path = Stream.concat(above.stream(), Stream.of(step)).toList();
        places.add(new Place(parent, name, path, value));
        collect(parent + "/" + name.replace("~", "~0").replace("/", "~1"), path, value);
    }

    /** One mistake in one place, as some tries with other values: most values are refused when the definition is read. */
    Stream<Mistake> draw(List<Checkout> earlier) {
        var place = values.any(places);
        var scalar = values.any(
                places.stream().filter(each -> each.value.isValueNode()).toList());
        var key = values.any(values.any(KEYS));
        int number = random.nextInt(earlier.size());
        return switch (random.nextInt(16)) {
            case 0, 1 -> Stream.of(lineLost());
            case 2, 3 -> Stream.of(new Mistake(place + " is lost", () -> checkout.with(without(place))));
            case 4, 5, 6, 7 -> tries(() -> changed(scalar));
            case 8 -> tries(() -> renamed(place)).limit(3);
            case 9, 10, 11 -> tries(() -> added(key));
            case 12 -> Stream.of(new Mistake("back to definition " + number, () -> earlier.get(number)));
            default -> Stream.of(halfCheckedOut());
        };
    }

    private static Stream<Mistake> tries(Supplier<Mistake> one) {
        return Stream.generate(one).limit(12);
    }

    private Mistake lineLost() {
        var lines = new ArrayList<>(
                checkout.files().get(Checkout.DEFINITION).lines().toList());
        int at = random.nextInt(lines.size());
        var what = "line " + (at + 1) + " is lost: " + lines.remove(at).strip();
        return new Mistake(what, () -> checkout.with(Checkout.DEFINITION, String.join("\n", lines) + "\n"));
    }

    private JsonNode without(Place place) {
        JsonNode next = definition.deepCopy();
        if (next.at(place.parent) instanceof ArrayNode list) {
            list.remove(Integer.parseInt(place.name));
        } else {
            ((ObjectNode) next.at(place.parent)).remove(place.name);
        }
        return next;
    }

    private Mistake changed(Place place) {
        var keys = SchemaKey.ALL.stream().filter(key -> key.isAt(place.path)).toList();
        // Of two keys with one name the last: that of a chart on this machine, and not in a repository.
        var value = values.of(keys.isEmpty() ? FREE : keys.getLast(), place.value);
        var next = without(place);
        if (next.at(place.parent) instanceof ArrayNode list) {
            list.insert(Integer.parseInt(place.name), value);
        } else {
            ((ObjectNode) next.at(place.parent)).set(place.name, value);
        }
        return new Mistake(place + ": " + place.value + " becomes " + value, () -> checkout.with(next));
    }

    /** The name of an entry is a value too, such as the path of a file. */
    private Mistake renamed(Place place) {
        var name = values.text(FREE, place.name);
        var next = without(place);
        if (next.at(place.parent) instanceof ObjectNode parent) {
            parent.set(name, place.value);
            return new Mistake(place + " is renamed to " + name, () -> checkout.with(next));
        }
        ((ArrayNode) next.at(place.parent)).add(place.value);
        return new Mistake(place + " comes last", () -> checkout.with(next));
    }

    Mistake added(SchemaKey key) {
        var next = values.put(definition.deepCopy(), key, 0);
        var top = key.way().getFirst().step();
        return new Mistake(key + " is set: " + top + ": " + next.path(top), () -> checkout.with(next));
    }

    private Mistake halfCheckedOut() {
        var path = values.any(List.copyOf(checkout.files().keySet()));
        var lines = checkout.files().get(path).lines().toList();
        int kind = random.nextInt(3);
        if (path.startsWith(Checkout.VARIABLES) || kind == 0 || lines.size() < 2) {
            return new Mistake(path + " is empty", () -> checkout.with(path, ""));
        } else if (kind == 1) {
            return new Mistake(path + " is missing", () -> checkout.without(path));
        }
        var left = lines.subList(0, 1 + random.nextInt(lines.size() - 1));
        return new Mistake(
                path + " is cut after line " + left.size(), () -> checkout.with(path, String.join("\n", left) + "\n"));
    }
}
