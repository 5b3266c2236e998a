package io.kha.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Makes docs/reference/keys.md from the schema. */
final class KeysPage {
    private static final String HEAD = """
            # Keys of the file

            Every key of `cluster.yaml`. [The definition](../guides/build/definition.md) has an example, and the same in Java.

            `a.b` is the key `b` within `a`, `a[]` is each entry of a list, and `a.*` each value of a mapping whose keys you choose. \
            A required key is needed only if you write the mapping that has it. A duration is written as `90s`, `10m` or `1d12h`. \
            At the top level, kha ignores `$schema` and keys that begin with `x-`.
            """;

    /** A mapping that several keys take, and that the page describes once. It is found at the path. */
    private record Shared(String name, String path, String introduction) {}

    private static final List<Shared> SHARED = List.of(
            new Shared("host", "masters", "A host is written as its address alone, or as a mapping with these keys."),
            new Shared(
                    "source",
                    "downloads.password",
                    "Where kha reads a secret or a document from, such as `{env: PASSWORD}`."),
            new Shared("chart", "network.chart", "A release of a Helm chart."),
            new Shared("manifests", "addons.install", "An add-on of plain Kubernetes objects."),
            new Shared("file", "system.files", "A file that kha writes on hosts."),
            new Shared(
                    "volume",
                    "kubeadm.extraVolumes.apiserver",
                    "A file or directory of the masters that is mounted into a static pod."),
            new Shared(
                    "proxy",
                    "system.proxy",
                    "An HTTP proxy is written as its URL alone, or as a mapping with these keys."),
            new Shared(
                    "gate",
                    "maintenance.beforeDrain",
                    "A gate is your own check that must pass before kha drains a node, or after the node is back in service."));

    private final JsonNode schema;
    private final Map<JsonNode, Shared> sharedByKeys = new HashMap<>();
    private final Map<Shared, List<JsonNode>> sharedForms = new LinkedHashMap<>();

    KeysPage(JsonNode schema) {
        this.schema = schema;
        for (var shared : SHARED) {
            var node = schema;
            for (var key : shared.path().split("\\.")) {
                node = forms(node).stream()
                        .map(form -> form.get("properties").get(key))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("the schema has no " + shared.path()));
            }
            sharedForms.put(shared, forms(node));
            sharedForms.get(shared).forEach(form -> sharedByKeys.put(form.get("properties"), shared));
        }
    }

    String text() {
        var page = new StringBuilder(HEAD).append(table(rows("", List.of(schema))));
        for (var key : schema.get("properties").properties()) {
            var node = key.getValue();
            if (!forms(node).isEmpty()) {
                page.append(section(
                        "## " + key.getKey(),
                        node.path("description").asString(),
                        within(key.getKey(), node),
                        forms(node)));
            }
        }
        page.append("\n## Types that several keys take\n");
        sharedForms.forEach((it, forms) -> page.append(section("### " + it.name(), it.introduction(), "", forms)));
        return page.toString();
    }

    private String section(String heading, String introduction, String prefix, List<JsonNode> forms) {
        var choice = forms.size() > 1
                ? " Choose the form with one of the keys " + or(forms.stream().map(form -> "`" + firstKey(form) + "`"))
                        + "."
                : "";
        return "\n" + heading + "\n\n" + Markdown.escaped(introduction) + choice + "\n" + table(rows(prefix, forms));
    }

    private static String table(List<String> rows) {
        return Markdown.table(rows, "key", "type", "meaning", "default");
    }

    /** A key that several forms of a mapping have alike gets one row. */
    private List<String> rows(String prefix, List<JsonNode> forms) {
        var owners = new LinkedHashMap<Map.Entry<String, JsonNode>, List<JsonNode>>();
        forms.forEach(form ->
                owners.put(form.get("properties").properties().iterator().next(), new ArrayList<>()));
        for (var form : forms) {
            form.get("properties")
                    .properties()
                    .forEach(key ->
                            owners.computeIfAbsent(key, _ -> new ArrayList<>()).add(form));
        }
        boolean top = forms.equals(List.of(schema));
        var rows = new ArrayList<String>();
        owners.forEach((key, having) -> {
            var name = key.getKey();
            var node = key.getValue();
            var described = Markdown.Described.of(
                    prefix + name, node.path("description").asString());
            boolean choice = forms.size() > 1 && firstKey(having.getFirst()).equals(name);
            boolean required = !choice
                    && having.stream()
                            .allMatch(form -> texts(form.path("required")).contains(name));
            var with = choice || having.size() == forms.size()
                    ? ""
                    : "*With " + or(having.stream().map(KeysPage::label)) + ".* ";
            rows.add(Markdown.row(
                    top && !forms(node).isEmpty()
                            ? "[`" + name + "`](#" + name.toLowerCase(Locale.ROOT) + ")"
                            : "`" + prefix + name + "`",
                    type(node),
                    with + described.meaning(),
                    required && described.byDefault().isEmpty() ? "*required*" : described.byDefault()));
            if (!top) {
                rows.addAll(rows(within(prefix + name, node), forms(node)));
            }
        });
        return rows.stream().distinct().toList();
    }

    /** The mappings with fixed keys that a value or its entries can be, without the shared ones. */
    private List<JsonNode> forms(JsonNode node) {
        return alternatives(node)
                .flatMap(it -> entry(it).isObject() ? forms(entry(it)).stream() : Stream.of(it))
                .filter(it -> !it.path("properties").isEmpty() && !sharedByKeys.containsKey(it.get("properties")))
                .toList();
    }

    private String type(JsonNode node) {
        return or(alternatives(node).flatMap(this::types));
    }

    private Stream<String> types(JsonNode node) {
        var shared = sharedByKeys.get(node.path("properties"));
        var types = texts(node.path("type"));
        var pattern = node.path("pattern").asString();
        if (shared != null) {
            return Stream.of("[" + shared.name() + "](#" + shared.name() + ")");
        } else if (node.has("enum")) {
            return texts(node.get("enum")).stream().map(word -> "`" + word + "`");
        } else if (types.contains("integer")) {
            return Stream.of("number");
        } else if (pattern.contains("BEGIN")) {
            return Stream.of("PEM text");
        } else if (pattern.contains("[0-9]+h")) {
            return Stream.of("duration");
        }
        return types.stream().filter(type -> !type.equals("null")).map(type -> switch (type) {
            case "array" ->
                node.has("items")
                        ? "list of "
                                + type(entry(node))
                                        .replaceAll("\\b(text|mapping|host|chart|source|gate|volume)\\b(?!\\))", "$1s")
                        : "list";
            case "object" ->
                node.path("additionalProperties").isObject() ? "mapping to " + type(entry(node)) : "mapping";
            default -> types.contains("string") ? "text" : type;
        });
    }

    private static Stream<JsonNode> alternatives(JsonNode node) {
        return node.has("anyOf") ? node.get("anyOf").valueStream().flatMap(KeysPage::alternatives) : Stream.of(node);
    }

    private static JsonNode entry(JsonNode node) {
        return node.path(node.has("items") ? "items" : "additionalProperties");
    }

    private static String within(String path, JsonNode node) {
        return path + (node.has("items") ? "[]." : entry(node).isObject() ? ".*." : ".");
    }

    private static String firstKey(JsonNode form) {
        return form.get("properties").propertyNames().iterator().next();
    }

    /** Two forms of a chart begin with the same key. */
    private static String label(JsonNode form) {
        return firstKey(form).equals("chart") && form.get("properties").has("version")
                ? "a `chart` in a registry"
                : "`" + firstKey(form) + "`";
    }

    private static List<String> texts(JsonNode node) {
        return node.isString()
                ? List.of(node.asString())
                : node.valueStream().map(JsonNode::asString).toList();
    }

    private static String or(Stream<String> words) {
        return String.join(", ", words.distinct().toList()).replaceFirst("(.*), ", "$1 or ");
    }
}
