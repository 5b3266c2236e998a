package io.kha.internal.definition;

import io.kha.Fix.Action;
import io.kha.internal.definition.NewText.Null;
import io.kha.internal.definition.Span.Entry;
import io.kha.internal.definition.Span.Kind;
import io.kha.internal.definition.Splices.Added;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Edits one key in the text itself. Unlike {@link FixEdits}, it needs no cluster, so it can correct a definition that cannot be read. */
final class TextEdits {
    /** An entry, the list or mapping that has it, and the place of that; empty for the whole document. */
    private record Place(Span parent, Entry entry, Optional<Place> above) {}

    /** A number, a switch or another word whose type depends on having no quotes. */
    private record Unquoted(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final String name;
    private final Splices text;

    private TextEdits(String name, String text) {
        this.name = name;
        this.text = new Splices(name, text, value -> value);
    }

    /** Whether only the text can take an action, since a cluster does not know how its keys were spelled. */
    static boolean isNeededFor(Action action) {
        return action.id().equals("rename-key") || action.id().equals("move-key");
    }

    /** The text after an action; empty if the text lacks its key, or the action needs a cluster. */
    static Optional<String> applied(Action action, String name, String text) {
        var edits = new TextEdits(name, text);
        var path = action.arguments().getOrDefault("path", "");
        var place = edits.find(path);
        return place.isEmpty() && action.id().equals("set") && path.matches("\\w+")
                ? edits.add("", path, value(action))
                : place.flatMap(it -> edits.take(action, it));
    }

    private Optional<String> take(Action action, Place place) {
        switch (action.id()) {
            case "set" -> text.replace(place.parent, place.entry, value(action));
            case "remove" -> remove(place);
            case "rename-key" -> text.rename(place.parent, place.entry, FixEdits.argument(action, "name"));
            case "move-key" -> {
                text.keepLineComments(place.parent, place.entry);
                remove(place);
                return new TextEdits(name, text.result())
                        .add(
                                FixEdits.argument(action, "to"),
                                place.entry.key(),
                                tree(place.entry.value().value()));
            }
            default -> {
                return Optional.empty();
            }
        }
        return Optional.of(text.result());
    }

    private void remove(Place place) {
        var parent = place.parent;
        if (parent.entries.size() == 1 && place.above.isPresent()) {
            var above = place.above.get();
            text.replace(above.parent, above.entry, parent.kind == Kind.LIST ? List.of() : Map.of());
        } else {
            text.update(parent, Set.of(parent.entries.indexOf(place.entry)), List.of());
        }
    }

    /** Adds an entry to the mapping at a path. A mapping that the text lacks is made. */
    private Optional<String> add(String path, String newKey, Object newValue) {
        var key = newKey;
        var value = newValue;
        var to = path;
        while (!to.isEmpty() && find(to).isEmpty()) {
            value = Map.of(key, value);
            key = to.substring(to.lastIndexOf('.') + 1);
            to = to.substring(0, Math.max(0, to.lastIndexOf('.')));
        }
        var place = find(to);
        var mapping = place.map(it -> it.entry.value()).orElse(text.root);
        if (mapping.kind == Kind.MAPPING && mapping.entry(key) == null) {
            text.update(mapping, Set.of(), List.of(new Added(mapping.entries.size(), key, value)));
        } else if (place.isPresent() && mapping.value().isEmpty()) {
            text.replace(place.get().parent, place.get().entry, Map.of(key, value));
        } else {
            return Optional.empty();
        }
        return Optional.of(text.result());
    }

    private Optional<Place> find(String path) {
        return find(text.root, "." + path, Optional.empty());
    }

    /** Takes the longest key that fits, because a flag or a label may have dots of its own. */
    private Optional<Place> find(Span span, String path, Optional<Place> above) {
        var steps = new LinkedHashMap<String, Entry>();
        for (var entry : span.entries) {
            steps.put(span.kind == Kind.LIST ? "[" + steps.size() + "]" : "." + entry.key(), entry);
        }
        return steps.keySet().stream()
                .filter(step -> (path + ".").startsWith(step + ".") || path.startsWith(step + "["))
                .max(Comparator.comparingInt(String::length))
                .filter(_ -> span.kind != Kind.LIST || !hasRange(span.value()))
                .flatMap(step -> {
                    text.requireOwn(span);
                    var entry = Objects.requireNonNull(steps.get(step));
                    var place = Optional.of(new Place(span, entry, above));
                    return step.equals(path) ? place : find(entry.value(), path.substring(step.length()), place);
                });
    }

    /** A problem counts each host of a range, so its index is not that of an item in the text. */
    private static boolean hasRange(Value value) {
        return value instanceof Value.Scalar scalar
                ? scalar.text().matches(".*\\[\\d+:\\d+].*")
                : Stream.concat(Overrides.items(value).stream(), Overrides.fields(value).values().stream())
                        .anyMatch(TextEdits::hasRange);
    }

    private static Object value(Action action) {
        var typed = FixEdits.value(action);
        // Parsing as YAML would turn the version 1.30 into 1.3.
        return typed instanceof String
                ? typed
                : tree(Span.of("value: " + FixEdits.argument(action, "value").replace("\n", "\n  "))
                        .entries
                        .getFirst()
                        .value()
                        .value());
    }

    private static Object tree(Value value) {
        return switch (value) {
            case Value.Scalar it when it.isEmpty() -> Null.NULL;
            case Value.Scalar it -> it.plain() && !FieldsCodec.isText(it.text()) ? new Unquoted(it.text()) : it.text();
            case Value.Items list -> list.items().stream().map(TextEdits::tree).toList();
            case Value.Fields mapping -> {
                var fields = new LinkedHashMap<String, Object>();
                mapping.fields().forEach((key, each) -> fields.put(key, tree(each)));
                yield fields;
            }
        };
    }
}
