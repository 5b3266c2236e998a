package io.kha.internal.definition;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Highlight;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The difference of two definitions in normal form, in the user's words. It goes by their shape, so a new key needs nothing here. */
public final class Edits {
    private static final int LONGEST = 60;
    private static final String HIDDEN = "...";

    /** Keys that add nothing to those beneath them. */
    private static final List<String> SILENT = List.of("kubeadm.extraArgs", "addons.install");

    /** Settings that have no default: without them, something is off. */
    private static final List<String> OPTIONAL = List.of("hardening", "system.proxy");

    private static final Pattern FILE = Pattern.compile("[^\\n?]*(/[^/\\s?]{1,100}\\.(?:tar|gz|tgz|ya?ml|json))");

    /** Settings that go to another tool with their types, so that {@code "200"} is not {@code 200}. */
    private static final Pattern TYPED =
            Pattern.compile("(kubeadm\\.(kubelet|kubeProxy)|pools\\.[^.]+\\.kubelet|.*\\.values)\\..*");

    private static final Pattern HOLD = Pattern.compile("maintenance\\.holdWorkers|pools\\.[^.]+\\.holdVersion");

    private final List<Highlight> found = new ArrayList<>();
    private final JsonNode wanted;
    private final EditScope formerScope;
    private final EditScope wantedScope;

    /** A place in a definition: its path, what a person is told, and the hosts or the add-on that it belongs to. */
    private record Place(String path, String words, List<String> hosts, List<String> addons) {
        Place(String path, String words) {
            this(path, words, List.of(), List.of());
        }

        /** This place, as that of an entry in a list. A host of a pool stands only for itself. */
        Place of(Place list, JsonNode entry, EditScope scope) {
            var own = scope.hosts(list.path, entry);
            var addon = list.path.matches("(addons|network)\\.install") ? List.of(asText(entry.path("name"))) : addons;
            return new Place(path, words, own.isEmpty() ? hosts : own, addon);
        }

        Place at(String key, String word) {
            var below = path.isEmpty() ? key : path + "." + key;
            return new Place(below, SILENT.contains(below) ? "" : (words + " " + word).strip(), hosts, addons);
        }

        String before(String change) {
            return words.isEmpty() ? change : words + ": " + change;
        }
    }

    private Edits(JsonNode former, JsonNode wanted) {
        this.wanted = wanted;
        this.formerScope = new EditScope(former);
        this.wantedScope = new EditScope(wanted);
    }

    public static List<Highlight> between(NormalForm before, NormalForm after) {
        var wanted = tree(after);
        var known = tree(before);
        var edits = new Edits(known, wanted);
        PooledWorkers.align(known, wanted);
        edits.fields(new Place("", ""), known, wanted);
        var addons = entries(wanted.path("addons").path("install"));
        after.contents().forEach((setting, digest) -> {
            if (!setting.endsWith(NormalForm.HIDDEN)
                    && !before.contents().getOrDefault(setting, digest).equals(digest)) {
                var was = before.contents().get(setting + NormalForm.HIDDEN);
                var is = after.contents().get(setting + NormalForm.HIDDEN);
                edits.content(
                        setting, addons, is == null || is.equals(was) ? "" : was == null ? "may change" : "change");
            }
        });
        return edits.found;
    }

    private static JsonNode tree(NormalForm form) {
        return SecretRule.maskedTree(
                YamlTrees.ifReadable(form.yaml()).stream().findFirst().orElse(MissingNode.getInstance()));
    }

    /** A file or a secret value has changed, unless the definition itself shows that. */
    private void content(String setting, Map<String, JsonNode> addons, String hidden) {
        var name = setting.replaceFirst("^addons\\.", "");
        var own = name.replaceFirst("\\.values$", "");
        var network = wanted.path("network");
        var addon =
                addons.getOrDefault(own, entries(network.path("install")).getOrDefault(own, MissingNode.getInstance()));
        var place = !addon.isMissingNode()
                ? new Place(
                        (addons.containsKey(own) ? "addons" : "network") + ".install." + name,
                        kind(addon) + " " + name.replace(".values", " values"),
                        List.of(),
                        List.of(own))
                : plain(
                        asText(network.at("/chart/name")).equals(own)
                                ? name.replaceFirst("[^.]*", "network.chart")
                                : network.has(own)
                                                || asText(network.path("name")).equals(own)
                                        ? name.replaceFirst("[^.]*", "network")
                                        : setting);
        var shown = Pattern.compile(Pattern.quote(place.path())
                + (name.endsWith(".values") ? "(\\..*)?" : "(\\.text|\\.manifests|\\.chart)?"));
        if (found.stream().noneMatch(edit -> shown.matcher(edit.subject()).matches())) {
            add(place, HIDDEN, HIDDEN, place.before("the content has changed"));
        } else if (!hidden.isEmpty()) {
            add(place, HIDDEN, HIDDEN, place.before("hidden values " + hidden + "; the diff names them"));
        }
    }

    private static Place plain(String setting) {
        return new Place(setting, setting.replaceFirst("\\.", " ").replaceFirst("\\.", " "));
    }

    private void fields(Place place, JsonNode before, JsonNode after) {
        var keys = new LinkedHashSet<String>();
        after.propertyNames().forEach(keys::add);
        before.propertyNames().forEach(keys::add);
        keys.forEach(key -> field(place, key, before.path(key), after.path(key)));
    }

    private void field(Place parent, String key, JsonNode before, JsonNode after) {
        if (before.equals(after)) {
            return;
        }
        boolean implied = key.equals("version")
                || (parent.path().matches("addons\\.install\\.[^.]+") && key.matches("chart|manifests"));
        var place = parent.at(key, implied && after.isValueNode() && before.isValueNode() ? "" : key);
        var present =
                Stream.of(before, after).filter(node -> !node.isMissingNode()).toList();
        var filled = !before.isEmpty() || !after.isEmpty();
        // Earlier releases recorded a copied file as its text.
        var was = key.equals("text") && after.isMissingNode() ? HIDDEN : shown(before);
        var is = shown(after);
        // A file comes and goes as a whole.
        var file = present.size() == 1
                && !parent.path().contains(".values")
                && !key.equals("values")
                && Stream.of("file", "text", "secret", "env").anyMatch(present.getFirst()::has);
        if (HOLD.matcher(place.path()).matches()) {
            add(place, was, is, hold(parent, after));
        } else if (file) {
            add(
                    place,
                    was.isEmpty() ? "" : HIDDEN,
                    is.isEmpty() ? "" : HIDDEN,
                    parent.before((is.isEmpty() ? "- " : "+ ") + key));
        } else if (filled && present.stream().allMatch(JsonNode::isObject)) {
            fields(place, before, after);
        } else if (filled && present.stream().allMatch(JsonNode::isArray) && !key.equals("publicValues")) {
            items(parent, key, entries(before), entries(after));
        } else if (before.isMissingNode()) {
            add(place, was, is, parent.before("+ " + key + (is.equals(HIDDEN) ? "" : "=" + typed(place, after))));
        } else if (after.isMissingNode()) {
            var then = OPTIONAL.stream()
                    .filter(path -> (place.path() + ".").startsWith(path + ".")
                            && wanted.at("/" + path.replace('.', '/')).isMissingNode())
                    .map(path -> " (this turns off " + path + ")")
                    .findFirst()
                    .orElse(parent.path().matches(".*\\.labels|network") ? "" : " (back to its default)");
            var lost = (was.equals(HIDDEN) ? "" : "=" + typed(place, before)) + then;
            add(place, was, is, parent.before("- " + key + lost));
        } else {
            var hidden = was.equals(HIDDEN) || is.equals(HIDDEN);
            add(
                    place,
                    was,
                    is,
                    hidden
                            ? place.before("changed")
                            : place.words() + " " + typed(place, before) + " -> " + typed(place, after));
        }
    }

    /** Says what a hold does and not its key, because the stages of an upgrade set holds that the user has not written. */
    private static String hold(Place parent, JsonNode after) {
        boolean pool = parent.path().startsWith("pools.");
        var workers = pool ? "workers of " + parent.words() : "workers";
        if (after.asBoolean(false)) {
            return workers + " keep their current version for now";
        }
        return workers
                + (pool && after.isMissingNode()
                        ? " are upgraded together with the other workers"
                        : " follow the version of the control plane");
    }

    private static String typed(Place place, JsonNode value) {
        boolean misleads = value.isString() && asText(value).matches("true|false|null|-?\\d+(\\.\\d+)?");
        return misleads && TYPED.matcher(place.path()).matches() ? '"' + shown(value) + '"' : shown(value);
    }

    private void items(Place parent, String key, Map<String, JsonNode> before, Map<String, JsonNode> after) {
        var list = parent.at(key, key);
        // A list of the top level names one of its kind: "+ worker 10.0.0.23".
        var place = parent.path().isEmpty() ? new Place(key, key.replaceFirst("s$", "")) : list;
        int earlier = found.size();
        // What goes comes first: a long list is cut at its end.
        before.forEach((id, item) -> {
            if (!after.containsKey(id)) {
                add(list.at(id, "").of(list, item, formerScope), entry(item), "", signed("-", parent, place, item));
            }
        });
        after.forEach((id, item) -> {
            var former = before.getOrDefault(id, MissingNode.getInstance());
            if (former.isMissingNode()) {
                add(list.at(id, "").of(list, item, wantedScope), "", entry(item), signed("+", parent, place, item));
            } else if (former.isObject() && item.isObject()) {
                fields(place.at(id, (kind(item) + " " + id).strip()).of(list, item, wantedScope), former, item);
            } else if (!former.equals(item)) {
                add(
                        list.at(id, "").of(list, item, wantedScope),
                        shown(former),
                        shown(item),
                        place.words() + " " + shown(former) + " -> " + shown(item));
            }
        });
        if (found.size() == earlier) {
            add(list, HIDDEN, HIDDEN, list.before("the order changes"));
        }
    }

    private static String signed(String sign, Place parent, Place list, JsonNode item) {
        return parent.path().isEmpty()
                ? sign + " " + list.words() + " " + entry(item)
                : list.before(sign + " " + entry(item));
    }

    /** The entries of a list by their names; those without one are their own. */
    private static Map<String, JsonNode> entries(JsonNode list) {
        var entries = new LinkedHashMap<String, JsonNode>();
        for (var item : list) {
            var id = item.isValueNode()
                    ? asText(item)
                    : asText(item.path("name"), asText(item.path("address"), item.toString()));
            entries.put(entries.containsKey(id) ? id + " #" + entries.size() : id, item);
        }
        return entries;
    }

    private static String kind(JsonNode item) {
        return item.has("chart") ? "chart" : item.has("manifests") ? "manifests" : "";
    }

    private static String entry(JsonNode item) {
        if (!item.has("name")) {
            return item.path("command").isString()
                    ? "command: " + beginning(asText(item.get("command")))
                    : item.isObject() ? beginning(flow(item)) : listed(item);
        }
        var hosts = item.has("hosts")
                ? "with " + Lists.few(List.copyOf(entries(item.get("hosts")).keySet()))
                : "";
        return Stream.of(
                        kind(item),
                        shown(item.get("name")),
                        shown(item.path("address")),
                        shown(item.path("version")),
                        hosts)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Of a long path, the file's name tells the entries apart. */
    private static String listed(JsonNode item) {
        var file = FILE.matcher(asText(item));
        return asText(item).length() > LONGEST && file.matches() ? HIDDEN + file.group(1) : shown(item);
    }

    private static String shown(JsonNode value) {
        var text = value.isContainer() ? flow(value) : asText(value);
        return text.length() > LONGEST || text.contains("\n")
                ? HIDDEN
                : text.isEmpty() && value.isString() ? "\"\"" : text;
    }

    private static String flow(JsonNode container) {
        return container.isArray()
                ? Lists.stream(container).map(Edits::shown).collect(Collectors.joining(",", "[", "]"))
                : container.properties().stream()
                        .map(field -> field.getKey() + ":" + shown(field.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
    }

    private static String beginning(String text) {
        return text.strip().replaceFirst("^(.{0," + LONGEST + "}+)(?s:.+)", "$1" + HIDDEN);
    }

    private void add(Place place, String before, String after, String text) {
        var edit =
                edit(place.path(), before, after, place.hosts(), text.replace(SecretReferences.WITHHELD, "(hidden)"));
        found.add(place.addons().isEmpty() ? edit : edit.withAction(edit.action(), place.addons()));
    }

    /** An edit of the setting at this path. An empty value stands for none. */
    public static Highlight edit(String path, String before, String after, List<String> hosts, String text) {
        var action = before.isEmpty() ? "add" : after.isEmpty() ? "remove" : "change";
        return Highlight.of(Highlight.EDIT, path, before, after, hosts, text)
                .withAction(action, EditScope.components(path));
    }
}
