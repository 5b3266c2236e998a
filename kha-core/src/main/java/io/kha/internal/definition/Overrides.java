package io.kha.internal.definition;

import io.kha.internal.definition.NewText.Null;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The reverse of {@link Overlay}: what a file has to say so that it turns its base into a wanted value. */
final class Overrides {
    static final String NAME = "name";

    private Overrides() {}

    /** What to write over the base. Without {@code before}, nothing is known of what the base gives. */
    static Object over(@Nullable Value base, @Nullable Object before, Object after, Shape shape) {
        if (base instanceof Value.Fields old && after instanceof Map<?, ?> given) {
            var map = spelledLike(old, given, shape);
            Map<?, ?> known = before instanceof Map<?, ?> it ? spelledLike(old, it, shape) : old.fields();
            var patch = new LinkedHashMap<String, Object>();
            var set = new HashSet<String>();
            for (var key : changed(known, map)) {
                var value = wanted(map, key, old.fields().get(key), shape);
                if (value != null) {
                    set.add(key);
                    var was = before instanceof Map ? known.get(key) : null;
                    patch.put(key, over(old.fields().get(key), was, value, shape.field(key)));
                } else if (old.fields().containsKey(key)) {
                    patch.put(key, Null.NULL);
                }
            }
            return shape.excludes(old.fields().keySet(), set) ? after : patch;
        }
        if (!(after instanceof List<?> list) || items(base).isEmpty()) {
            return after;
        }
        if (shape.item().needsName()) {
            Map<String, Value> inherited = byName(items(base), it -> Overlay.text(it, NAME));
            Map<String, Object> known = byName(before instanceof List<?> it ? it : List.of(), Overrides::name);
            Map<String, Object> wanted = byName(list, Overrides::name);
            var names = changed(before instanceof List ? known : inherited, wanted);
            return overEntries(inherited, names, known, wanted, shape.item());
        }
        return isHost(shape.item()) ? new RangedHosts(items(base)).folded(list) : after;
    }

    /** A chart with its repository and name in one oci:// address, if the text has it so. */
    static Map<?, ?> spelledLike(@Nullable Value text, Map<?, ?> chart, Shape shape) {
        var address = chart.get("repository") + "/" + chart.get("chart");
        if (text == null
                || !shape.knows("chart")
                || !Overlay.text(text, "chart").startsWith("oci://")
                || !address.startsWith("oci://")) {
            return chart;
        }
        var brief = new LinkedHashMap<Object, Object>(chart);
        brief.remove("repository");
        brief.put("chart", address);
        return brief;
    }

    /** The value of a key. Add-ons and pools go by name, since null would also hide the base's later ones. */
    static @Nullable Object wanted(Map<?, ?> after, String key, @Nullable Value base, Shape shape) {
        if (after.containsKey(key) || !shape.knows(key)) {
            return after.get(key);
        }
        if (key.equals("addons") && !items(fields(base).get("install")).isEmpty()) {
            return Map.of();
        }
        return key.matches("install|pools") && mergesByName(base, shape.field(key)) ? List.of() : null;
    }

    static boolean mergesByName(@Nullable Value base, Shape list) {
        return list.item().needsName() && !items(base).isEmpty();
    }

    static List<Object> overEntries(
            Map<String, Value> base,
            Set<String> names,
            Map<String, Object> before,
            Map<String, Object> after,
            Shape shape) {
        var entries = new ArrayList<Object>();
        for (var name : names) {
            var entry = new LinkedHashMap<Object, Object>(Map.of(NAME, name));
            var value = after.get(name);
            if (value != null) {
                entry.putAll((Map<?, ?>) over(base.get(name), before.get(name), value, shape));
                entries.add(entry);
            } else if (base.containsKey(name)) {
                entry.put("remove", true);
                entries.add(entry);
            }
        }
        return entries;
    }

    /** The keys whose values differ, first those of {@code after}. */
    static Set<String> changed(Map<?, ?> before, Map<?, ?> after) {
        var keys = new LinkedHashSet<String>();
        after.keySet().forEach(key -> keys.add(key.toString()));
        before.keySet().forEach(key -> keys.add(key.toString()));
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        return keys;
    }

    static boolean isHost(Shape shape) {
        return shape.knows("address") && shape.knows("ssh");
    }

    static String name(Object entry) {
        return String.valueOf(entry instanceof Map<?, ?> map ? map.get(NAME) : entry);
    }

    static <T> Map<String, T> byName(List<? extends T> entries, Function<T, String> name) {
        var named = new LinkedHashMap<String, T>();
        entries.forEach(entry -> named.put(name.apply(entry), entry));
        return named;
    }

    static Map<String, Value> fields(@Nullable Value value) {
        return value instanceof Value.Fields mapping ? mapping.fields() : Map.of();
    }

    static List<Value> items(@Nullable Value value) {
        return value instanceof Value.Items list ? list.items() : List.of();
    }
}
