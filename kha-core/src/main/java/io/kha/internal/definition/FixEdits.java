package io.kha.internal.definition;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Fix;
import io.kha.Fix.Action;
import io.kha.Host;
import io.kha.internal.definition.NewText.Null;
import io.kha.internal.model.Draft;
import io.kha.internal.model.HostMoves;
import io.kha.internal.model.HostWords;
import io.kha.internal.model.MutableDraft;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Takes the edit actions of a fix on the tree of a cluster. {@link Null} stands for a key that is missing or removed. */
final class FixEdits {
    private static final String REPAIR = "outForRepair";
    private static final List<String> HOST_LISTS =
            List.of("masters", "workers", "pools.*.hosts", "etcd.members", "leaving", REPAIR);

    /** A path that begins with an item of a list, as messages print it: {@code install[0].version}. */
    private static final Pattern INDEXED = Pattern.compile("([^\\[]+)(\\[\\d+].*)");

    private final HostWords hosts;
    private final Shape shape;
    private Object tree;

    private FixEdits(Object tree, Draft draft, Shape shape) {
        this.tree = tree;
        this.shape = shape;
        hosts = new HostWords(Lists.concat(draft.hosts(), draft.leaving()));
    }

    static List<Action> in(Fix fix) {
        var actions = fix.actions().stream()
                .filter(it -> it.kind().equals(Action.EDIT))
                .toList();
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("the fix has no action of the kind edit: " + fix);
        }
        return actions;
    }

    static Map<?, ?> applied(Action action, Draft draft, EditedTrees trees, Shape shape) {
        var edits = new FixEdits(trees.of(draft), draft, shape);
        if (action.id().equals("move-hosts") && argument(action, "path").equals("leaving")) {
            var values = new MutableDraft(draft); // retiring also keeps the SSH settings from a pool
            var lacking =
                    action.hosts().stream().filter(it -> edits.hosts.first(it).isEmpty());
            values.leaving = Lists.concat(
                    values.leaving, lacking.map(it -> entry(it, action)).toList());
            var known = new FixEdits(edits.tree, values.draft().normalised(), shape);
            new HostMoves(values).retire(known.hosts(action).map(Host::name).toList());
            return trees.of(values.draft().normalised());
        }
        edits.take(action);
        if (edits.tree instanceof Map<?, ?> result) {
            return result;
        }
        throw new IllegalArgumentException("the edit leaves no definition: give it a path, or a mapping to merge");
    }

    private void take(Action action) {
        var path = action.id().equals("rename-host") ? "" : argument(action, "path");
        switch (action.id()) {
            case "set" -> at(path, _ -> value(action));
            case "remove" -> at(path, _ -> Null.NULL);
            case "add" -> at(path, old -> with(old, list(value(action))));
            case "merge" -> at(path, old -> merged(old, value(action)));
            case "add-hosts" ->
                at(path, old -> with(old, hosts(action).map(Host::name).toList()));
            case "remove-hosts" ->
                hosts(action).forEach(host -> remove(host, path.isEmpty() ? HOST_LISTS : List.of(path)));
            case "move-hosts" -> hosts(action).forEach(host -> move(host, path));
            case "rename-host" -> hosts(action).forEach(host -> rename(host, argument(action, "name")));
            default ->
                throw new IllegalArgumentException("this version of kha has no edit " + Shown.quoted(action.id()));
        }
    }

    private void remove(Host host, List<String> paths) {
        paths.forEach(path -> eachItem(path, item -> is(item, host) ? Null.NULL : item));
    }

    private void move(Host host, String path) {
        var mentions = new ArrayList<Object>();
        for (var list : HOST_LISTS) {
            eachItem(list, item -> {
                if (is(item, host)) {
                    mentions.add(item);
                }
                return is(item, host) && !list.equals(path) ? Null.NULL : item;
            });
        }
        // The first mention with its address has the host's name, port and SSH settings.
        var entry = mentions.stream()
                .filter(item -> RangedHosts.address(item).equals(host.address()))
                .limit(1)
                .toList();
        at(path, old -> list(old).stream().anyMatch(item -> is(item, host)) ? old : with(old, entry));
    }

    /** The first mention with the address defines the host. A later address alone only refers to it. */
    private void rename(Host host, String name) {
        var definitions = new ArrayList<Object>();
        for (var list : HOST_LISTS) {
            eachItem(list, item -> {
                if (!is(item, host)) {
                    return item;
                }
                if (list.equals(REPAIR) || !RangedHosts.address(item).equals(host.address())) {
                    return name;
                }
                definitions.add(item);
                return item instanceof Map || definitions.size() == 1 || !list.startsWith("pools")
                        ? merged(item instanceof Map ? item : Map.of("address", item), Map.of("name", name))
                        : item;
            });
        }
    }

    private static boolean is(Object item, Host host) {
        var address = RangedHosts.address(item);
        return item instanceof Map<?, ?> map && map.containsKey("name")
                ? host.name().equals(map.get("name"))
                : address.equals(host.address()) || address.equals(host.name());
    }

    private void eachItem(String path, UnaryOperator<Object> change) {
        at(path, old -> {
            var items = list(old).stream()
                    .map(change)
                    .filter(it -> !(it instanceof Null))
                    .toList();
            return items.isEmpty() && !(old instanceof List<?> all && all.isEmpty()) ? Null.NULL : items;
        });
    }

    private void at(String path, UnaryOperator<Object> change) {
        tree = changed(tree, path, shape, change);
    }

    private static Object changed(Object old, String path, Shape shape, UnaryOperator<Object> change) {
        if (path.isEmpty()) {
            return change.apply(old);
        }
        var first = path.split("\\.", 2)[0];
        // A flag, a label or a kernel setting may have dots of its own.
        boolean dotted = (old instanceof Map<?, ?> map && map.containsKey(path))
                || (!shape.knows(first)
                        && !shape.field(first).forms().isEmpty()
                        && shape.field(first).forms().stream().noneMatch(form -> form.containsKey("properties")));
        var key = dotted ? path : first;
        var rest = path.substring(Math.min(path.length(), key.length() + 1));
        var indexed = INDEXED.matcher(path);
        if (indexed.matches() && fields(old).get(indexed.group(1)) instanceof List) {
            key = indexed.group(1);
            rest = indexed.group(2);
        }
        if (old instanceof List<?> list) {
            return changedItems(list, key, rest, shape.item(), change);
        }
        var fields = fields(old);
        var value = changed(fields.getOrDefault(key, Null.NULL), rest, shape.field(key), change);
        if (value instanceof Null) {
            return fields.remove(key) == null ? old : fields;
        }
        if (shape.excludes(fields.keySet(), Set.of(key))) {
            fields.clear();
        }
        fields.put(key, value);
        return fields;
    }

    /** The key is an item's name, its index in brackets, or a star for all. */
    private static List<?> changedItems(
            List<?> list, String key, String rest, Shape shape, UnaryOperator<Object> change) {
        IntPredicate meant = i -> key.equals("*")
                || key.equals("[" + i + "]")
                || Overrides.name(list.get(i)).equals(key);
        if (!key.equals("*") && IntStream.range(0, list.size()).noneMatch(meant)) {
            throw new IllegalArgumentException(
                    "the path of the edit names " + Shown.quoted(key) + ", which its list lacks");
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> meant.test(i) ? changed(list.get(i), rest, shape, change) : list.get(i))
                .filter(item -> !(item instanceof Null))
                .toList();
    }

    /** Lists grow, so that a remedy takes away nothing that the definition has. */
    private static Object merged(Object old, Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return old instanceof List && value instanceof List<?> more ? with(old, more) : value;
        }
        var fields = fields(old);
        map.forEach((key, each) ->
                fields.put(key.toString(), merged(fields.getOrDefault(key.toString(), Null.NULL), each)));
        fields.values().removeIf(Null.class::isInstance);
        return fields;
    }

    private static List<Object> with(Object old, List<?> more) {
        var items = new ArrayList<Object>(list(old));
        more.stream().filter(item -> !items.contains(item)).forEachOrdered(items::add);
        return items;
    }

    private static List<?> list(Object value) {
        return value instanceof List<?> list ? list : value instanceof Null ? List.of() : List.of(value);
    }

    private static Map<String, Object> fields(Object value) {
        var fields = new LinkedHashMap<String, Object>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> fields.put(key.toString(), each));
        }
        return fields;
    }

    private Stream<Host> hosts(Action action) {
        if (action.hosts().isEmpty()) {
            throw lacks(action, "hosts");
        }
        return action.hosts().stream().map(name -> hosts.first(name).orElseThrow(() -> noHost(name, "")));
    }

    /** The entry in {@code leaving} for a host that the definition lacks. */
    private static Host entry(String name, Action action) {
        if (Ip.address(name).isPresent()) {
            return Host.of(name);
        }
        return Stream.of(action.arguments().getOrDefault("addresses", "").split(",", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> Host.of(name, pair.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> noHost(
                        name,
                        ", and the edit lacks its address: add {name: " + Shown.plain(name)
                                + ", address: ..} to `leaving`"));
    }

    private static IllegalArgumentException noHost(String name, String advice) {
        return new IllegalArgumentException("the definition has no host " + Shown.quoted(name) + advice);
    }

    static Object value(Action action) {
        var documents = YamlTrees.ifReadable(argument(action, "value"));
        if (documents.size() != 1) {
            throw new IllegalArgumentException("the value of the edit " + action.id() + " is not one YAML value");
        }
        return plain(documents.getFirst());
    }

    private static Object plain(JsonNode node) {
        if (node.isObject()) {
            var fields = new LinkedHashMap<String, Object>();
            node.properties().forEach(field -> fields.put(field.getKey(), plain(field.getValue())));
            return fields;
        }
        if (node.isArray()) {
            return node.valueStream().map(FixEdits::plain).toList();
        }
        if (node.isNumber()) {
            return node.decimalValue();
        }
        return node.isNull() ? Null.NULL : node.isBoolean() ? node.booleanValue() : asText(node);
    }

    static String argument(Action action, String name) {
        var value = action.arguments().get(name);
        if (value == null) {
            throw lacks(action, name);
        }
        return value;
    }

    private static IllegalArgumentException lacks(Action action, String what) {
        var path = action.arguments().getOrDefault("path", "");
        return new IllegalArgumentException(
                "the edit " + action.id() + (path.isEmpty() ? "" : " of " + Shown.plain(path)) + " has no " + what
                        + ", which you have to choose: make a Fix.Action that has it");
    }
}
