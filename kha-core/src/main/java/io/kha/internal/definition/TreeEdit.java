package io.kha.internal.definition;

import static io.kha.internal.definition.Overrides.NAME;
import static io.kha.internal.definition.Overrides.byName;
import static io.kha.internal.definition.Overrides.changed;
import static io.kha.internal.definition.Overrides.fields;
import static io.kha.internal.definition.Overrides.isHost;
import static io.kha.internal.definition.Overrides.items;
import static io.kha.internal.definition.Overrides.mergesByName;
import static io.kha.internal.definition.Overrides.name;
import static io.kha.internal.definition.Overrides.over;
import static io.kha.internal.definition.Overrides.overEntries;
import static io.kha.internal.definition.Overrides.spelledLike;

import io.kha.internal.definition.NewText.Null;
import io.kha.internal.definition.Span.Entry;
import io.kha.internal.definition.Span.Kind;
import io.kha.internal.definition.Splices.Added;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries the differences of two clusters' trees over to a text. In each method, {@code before} is what the text gives, {@code after}
 * what it should give, and {@code base} what the files that it extends have there; {@link Overlay} has the rules for those.
 *
 * @param leaving the wanted hosts in {@code leaving}
 */
record TreeEdit(Splices text, List<?> leaving) {
    /** Returns false, and changes nothing, if the mapping has to be written anew. */
    boolean mapping(Span span, @Nullable Value base, Map<?, ?> read, Map<?, ?> wanted, Shape shape) {
        var spelling = span.entry("chart") == null ? base : span.value();
        var before = spelledLike(spelling, read, shape);
        var after = spelledLike(spelling, wanted, shape);
        var changed = changed(before, after);
        var set = new HashSet<>(changed);
        set.removeIf(key -> !after.containsKey(key));
        // The text may have {file: ..} where the trees have that file's text.
        span.keys().stream().filter(key -> shape.excludes(Set.of(key), set)).forEach(changed::add);
        var left = span.keys();
        left.removeAll(changed);
        left.addAll(set);
        var inherited = fields(base);
        if (shape.excludes(inherited.keySet(), span.keys()) != shape.excludes(inherited.keySet(), left)) {
            return false;
        }
        if (shape.excludes(inherited.keySet(), left)) {
            inherited = Map.of();
        }
        if (left.isEmpty() && !span.flow && changed.stream().noneMatch(inherited::containsKey)) {
            return false;
        }
        var removed = new HashSet<Integer>();
        var added = new ArrayList<Added>();
        for (var key : changed) {
            var own = span.entry(key);
            var merge = span.entry("<<");
            var old = inherited.get(key);
            var value = Overrides.wanted(after, key, old, shape);
            if (key.equals("values") && isFiles(before.get(key)) && value != null && !isFiles(value)) {
                // They may be the files' values with a few more, and those files may hold secrets.
                throw text.refusal(
                        own == null ? span.start : own.start(),
                        "the chart's values come from a file, and would be copied into the definition",
                        "change that file, or give the chart one more values file");
            } else if (own == null && merge != null && before.containsKey(key)) {
                throw text.refusal(
                        merge.start(),
                        "the value comes from a YAML merge key",
                        "write the key into this mapping, or make this change by hand");
            } else if (own == null && (value != null || old != null)) {
                var known = Objects.<Object>requireNonNullElse(before.get(key), Map.of());
                var entry = value == null ? Null.NULL : over(old, known, value, shape.field(key));
                added.add(new Added(place(span, after, key), key, entry));
            } else if (own != null && value != null) {
                change(span, own, old, before.get(key), value, shape.field(key));
            } else if (own != null && old != null) {
                text.replace(span, own, Null.NULL);
            } else if (own != null && mayBeEmpty(span, own, shape) && text.hasComment(own)) {
                text.replace(span, own, List.of());
            } else if (own != null) {
                removed.add(span.entries.indexOf(own));
            }
        }
        text.update(span, removed, added);
        return true;
    }

    /** Elsewhere, an empty list can be an error, or differ from the default. */
    private boolean mayBeEmpty(Span parent, Entry list, Shape shape) {
        return list.value().kind == Kind.LIST
                && shape.knows(list.key())
                && list.key().matches(parent.equals(text.root) ? "workers|leaving|outForRepair|pools" : "hosts");
    }

    private static boolean isFiles(@Nullable Object values) {
        return (values instanceof List<?> list && !list.isEmpty() ? list.getFirst() : values) instanceof Path;
    }

    /** A new key follows the one that precedes it in the reference of keys, or else goes last. */
    private static int place(Span span, Map<?, ?> after, String key) {
        Entry previous = null;
        for (var each : after.keySet()) {
            if (each.equals(key)) {
                break;
            }
            var own = span.entry(each.toString());
            previous = own != null && (previous == null || own.start() > previous.start()) ? own : previous;
        }
        return previous == null ? span.entries.size() : span.entries.indexOf(previous) + 1;
    }

    private void change(
            Span parent, Entry entry, @Nullable Value base, @Nullable Object before, Object after, Shape shape) {
        var span = entry.value();
        text.requireOwn(span);
        boolean done = false;
        if (span.kind == Kind.MAPPING && after instanceof Map<?, ?> map && (before == null || before instanceof Map)) {
            done = mapping(span, base, before instanceof Map<?, ?> old ? old : Map.of(), map, shape);
        } else if (span.kind == Kind.LIST && after instanceof List<?> list) {
            List<?> old = before instanceof List<?> items ? items : List.of();
            done = mergesByName(base, shape)
                    ? entries(span, byName(items(base), it -> Overlay.text(it, NAME)), old, list, shape.item())
                    : !list.isEmpty() && list(span, entry.key(), old, list, shape.item());
        }
        if (!done) {
            // What a mapping inherits stays in force when its own keys go.
            var known =
                    span.kind == Kind.MAPPING && isEmptied(span, after) && merges(base, span, shape) ? before : null;
            text.replace(parent, entry, unquoted(span, before, over(base, known, after, shape)));
        }
    }

    private static boolean isEmptied(Span span, Object after) {
        return after instanceof Map<?, ?> map && span.keys().stream().noneMatch(map::containsKey);
    }

    private static boolean merges(@Nullable Value base, Span span, Shape shape) {
        return !shape.excludes(fields(base).keySet(), span.keys());
    }

    /** Where the text has a number or a switch without quotes for a string, as in a flag, so has the new value. */
    private static Object unquoted(Span span, @Nullable Object before, Object after) {
        if (!(span.value() instanceof Value.Scalar old
                        && old.plain()
                        && old.text().equals(before))
                || !(after instanceof String word)) {
            return after;
        }
        if (word.matches("0|[1-9][0-9]*") && old.text().matches("[0-9]+")) {
            return new BigInteger(word);
        }
        return word.matches("true|false") && old.text().matches("true|false") ? Boolean.valueOf(word) : after;
    }

    private boolean list(Span span, String key, List<?> old, List<?> wanted, Shape shape) {
        List<?> before = old;
        List<?> after = wanted;
        Function<Object, Object> identity = shape.needsName() ? Overrides::name : item -> item;
        if (isHost(shape)) {
            var ranges = new RangedHosts(items(span.value()));
            before = ranges.folded(ranges.withLeaving(old, old, _ -> true));
            after = ranges.folded(ranges.withLeaving(old, wanted, this::leaves));
            identity = ranges::identity;
        }
        if (before.size() != span.entries.size()) {
            return false;
        }
        var pairs = common(
                before.stream().map(identity).toList(),
                after.stream().map(identity).toList());
        pairs.put(before.size(), after.size());
        var removed = new HashSet<Integer>();
        var added = new ArrayList<Added>();
        boolean hosts = isHost(shape) || key.equals("outForRepair");
        int i = 0;
        int j = 0;
        for (var pair : pairs.entrySet()) {
            for (; !shape.needsName() && i < pair.getKey() && j < pair.getValue(); i++, j++) {
                if (hosts && !RangedHosts.covers(before.get(i), after.get(j))) {
                    break; // another host must not get this one's comments
                }
                item(span, i, null, before.get(i), after.get(j), shape);
            }
            for (; j < pair.getValue(); j++) {
                added.add(new Added(i, "", after.get(j)));
            }
            for (; i < pair.getKey(); i++) {
                removed.add(i);
            }
            if (i < before.size()) {
                item(span, i, null, before.get(i), after.get(j), shape);
                i++;
                j++;
            }
        }
        text.update(span, removed, added);
        return true;
    }

    private boolean leaves(String word) {
        return leaving.stream()
                .anyMatch(host ->
                        RangedHosts.address(host).equals(word) || name(host).equals(word));
    }

    private void item(Span list, int index, @Nullable Value base, Object before, Object after, Shape shape) {
        if (!before.equals(after)) {
            change(list, list.entries.get(index), base, before, after, shape);
        }
    }

    /** The most items that two lists have in the same order, as pairs of indexes. It takes n log n steps. */
    private static TreeMap<Integer, Integer> common(List<Object> before, List<Object> after) {
        var places = new HashMap<Object, ArrayDeque<Integer>>();
        for (int j = 0; j < after.size(); j++) {
            places.computeIfAbsent(after.get(j), _ -> new ArrayDeque<>()).add(j);
        }
        var partner = new int[before.size()];
        var previous = new int[before.size()];
        var ends = new TreeMap<Integer, Integer>(); // of the best run of each length, by its last partner
        for (int i = 0; i < before.size(); i++) {
            var free = places.get(before.get(i));
            if (free != null && !free.isEmpty()) {
                partner[i] = free.remove();
                var shorter = ends.lowerEntry(partner[i]);
                previous[i] = shorter == null ? -1 : shorter.getValue();
                var worse = ends.higherKey(partner[i]);
                if (worse != null) {
                    ends.remove(worse);
                }
                ends.put(partner[i], i);
            }
        }
        var pairs = new TreeMap<Integer, Integer>();
        for (int i = ends.isEmpty() ? -1 : ends.lastEntry().getValue(); i >= 0; i = previous[i]) {
            pairs.put(i, partner[i]);
        }
        return pairs;
    }

    /** Edits add-ons or pools that merge with those of the base. */
    private boolean entries(Span span, Map<String, Value> base, List<?> old, List<?> wanted, Shape shape) {
        if (span.entries.isEmpty()) {
            return false;
        }
        Map<String, Object> before = byName(old, Overrides::name);
        Map<String, Object> after = byName(wanted, Overrides::name);
        var changed = changed(before, after);
        var removed = new HashSet<Integer>();
        for (int i = 0; i < span.entries.size(); i++) {
            var name = Overlay.text(span.entries.get(i).value().value(), NAME);
            var was = before.get(name);
            var value = after.get(name);
            if (was != null && value != null) {
                item(span, i, base.get(name), was, value, shape);
                changed.remove(name);
            } else if (changed.contains(name)) {
                removed.add(i);
            }
        }
        var added = overEntries(base, changed, before, after, shape).stream()
                .map(entry -> new Added(span.entries.size(), "", entry))
                .toList();
        if (added.isEmpty() && removed.size() == span.entries.size()) { // [] would remove those of the base too
            added = List.of(new Added(0, "", Map.of(NAME, name(wanted.getFirst()))));
        }
        text.update(span, removed, added);
        return true;
    }
}
