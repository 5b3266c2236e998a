package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.SecretRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The values that Helm gets for a chart. A template can put any of them into a Secret, and a plan cannot render templates, so all are
 * hidden but those that are too small to be a secret. Plans also show the {@link PublicValues}.
 */
public final class ChartValues {
    private static final Pattern NOT_YAML = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]");
    private static final Pattern BETWEEN_KEYS = Pattern.compile("(?<!\\\\)(\\.|(?=\\[))");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{2,}");
    private static final Pattern INDEX = Pattern.compile("\\[(0|[1-9][0-9]{0,8})]");

    /** A key and a value that only name a Secret, or a key of one. */
    private static final Pattern REFERENCE = Pattern.compile(
            "(?i:.*(existing\\w*|(ca|cert|certificate|config|credential|env|envFrom|ssl)s?Secret))=[a-z0-9._-]+");

    /** A number with more digits may be a PIN. */
    private static final int DIGITS = 3;

    private ChartValues() {}

    /** The keys and indexes of a path such as {@code users[0].name}. */
    public static List<String> keys(String path) {
        return Stream.of(BETWEEN_KEYS.split(path, -1))
                .map(key -> key.replace("\\.", ".").replace("\\[", "["))
                .toList();
    }

    /** The index that one of the {@link #keys} stands for; -1 if it is none. */
    private static int index(String key) {
        return INDEX.matcher(key).matches() ? Integer.parseInt(key, 1, key.length() - 1, 10) : -1;
    }

    public static JsonNode child(JsonNode parent, String key) {
        return parent.isArray() ? parent.path(index(key)) : parent.path(key);
    }

    /** All values of a chart, with the cluster's addresses in their places. */
    public static ObjectNode of(Chart chart, Cluster cluster) {
        var values = plain(chart, cluster);
        chart.secretValues().forEach((path, secret) -> put(values, path, StringNode.valueOf(secret.revealText())));
        return values;
    }

    /** The same without those that are declared secret. */
    public static ObjectNode plain(Chart chart, Cluster cluster) {
        var values = given(chart, cluster.endpoint(), cluster.network().podSubnet());
        NetworkAddons.project(cluster.network(), chart)
                .ifPresent(project -> NetworkValues.addTo(values, project, cluster));
        return values;
    }

    /** Only the user's plain values, with these addresses in their places. */
    public static ObjectNode given(Chart chart, Endpoint endpoint, String podSubnet) {
        UnaryOperator<String> placed = text -> EndpointPlaced.in(text, endpoint).replace("{podSubnet}", podSubnet);
        return (ObjectNode) replace(
                JSON.valueToTree(chart.values()),
                value -> value.isString() ? StringNode.valueOf(placed.apply(asText(value))) : value);
    }

    /** The value at a path of {@link #keys}; a missing node if there is none. */
    public static JsonNode at(JsonNode values, String path) {
        var value = values;
        for (var key : keys(path)) {
            value = child(value, key);
        }
        return value;
    }

    /** Whether a value is more than a placeholder. */
    public static boolean isSet(JsonNode value) {
        return value.isContainer() || !value.asString("").isEmpty();
    }

    static void put(ObjectNode values, String path, JsonNode value) {
        var keys = keys(path);
        JsonNode parent = values;
        for (int i = 0; i < keys.size() - 1; i++) {
            var child = child(parent, keys.get(i));
            boolean fits = child.isObject() || (child.isArray() && index(keys.get(i + 1)) >= 0);
            parent = fits ? child : set(parent, keys.get(i), JSON.createObjectNode());
        }
        set(parent, keys.getLast(), value);
    }

    private static JsonNode set(JsonNode parent, String key, JsonNode value) {
        if (parent instanceof ArrayNode list) {
            list.set(index(key), value);
        } else {
            ((ObjectNode) parent).set(key, value);
        }
        return value;
    }

    private static JsonNode replace(JsonNode value, UnaryOperator<JsonNode> scalar) {
        if (value.isArray()) {
            var list = JSON.createArrayNode();
            value.forEach(item -> list.add(replace(item, scalar)));
            return list;
        }
        value.properties().forEach(field -> field.setValue(replace(field.getValue(), scalar)));
        return value.isObject() ? value : scalar.apply(value);
    }

    /** A copy with the mask in place of each hidden value, but for the texts that are known to be plain and do not look secret. */
    public static JsonNode masked(JsonNode values, String mask, Predicate<String> plain) {
        var kept = plain.and(text -> !text.contains(SecretRule.MASK));
        return replace(
                SecretRule.maskedTree(values),
                it -> isHidden(it) && !kept.test(asText(it)) ? StringNode.valueOf(mask) : it);
    }

    static boolean isHidden(JsonNode value) {
        return (value.isString() || value.isNumber()) && asText(value).length() > (value.isNumber() ? DIGITS : 0);
    }

    /** The texts of the user's hidden values, by their paths. */
    public static Map<String, String> hidden(Chart chart) {
        return scalars(JSON.valueToTree(chart.values())).entrySet().stream()
                .filter(it -> isHidden(it.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, it -> asText(it.getValue())));
    }

    public static boolean hidesInline(Chart chart) {
        return chart.valuesSources().isEmpty() && !hidden(chart).isEmpty();
    }

    /** The values that are no mappings, or empty ones, by the paths of their keys. */
    public static Map<String, JsonNode> leaves(JsonNode values) {
        return collect("", values, JsonNode::isObject, new TreeMap<>());
    }

    /** The same with the items of lists. */
    public static Map<String, JsonNode> scalars(JsonNode values) {
        return collect("", values, JsonNode::isContainer, new TreeMap<>());
    }

    private static Map<String, JsonNode> collect(
            String path, JsonNode value, Predicate<JsonNode> opened, Map<String, JsonNode> all) {
        if (!path.isEmpty() && (value.isEmpty() || !opened.test(value))) {
            all.put(path.substring(1), value);
            return all;
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            collect(path + "[" + i + "]", value.get(i), opened, all);
        }
        for (var field : value.properties()) {
            collect(path + "." + field.getKey().replace(".", "\\.").replace("[", "\\["), field.getValue(), opened, all);
        }
        return all;
    }

    /** The {@link #leaves} that {@linkplain SecretRule look secret}. This decides warnings and losses, not what is shown. */
    public static Map<String, JsonNode> lookingSecret(JsonNode values) {
        var masked = leaves(SecretRule.maskedTree(values));
        var found = leaves(values);
        found.entrySet()
                .removeIf(it -> it.getValue().equals(masked.get(it.getKey()))
                        || REFERENCE
                                .matcher(it.getKey() + "=" + asText(it.getValue()))
                                .matches());
        return found;
    }

    /** The texts among a chart's plain values that seem to be passwords or tokens. */
    public static List<String> passwords(Chart chart) {
        return SecretRule.inTree("", JSON.valueToTree(chart.values()));
    }

    /** The data of the Secrets among a chart's objects. */
    public static Stream<String> inSecrets(Stream<JsonNode> objects) {
        return objects.filter(object -> asText(object.path("kind")).equals("Secret"))
                .flatMap(secret -> SecretRule.inTree("", secret).stream());
    }

    /** The texts, and what they have in up to two layers of base64. */
    public static List<String> decoded(Stream<String> texts) {
        return texts.flatMap(ChartValues::withDecoded)
                .flatMap(ChartValues::withDecoded)
                .toList();
    }

    /** Decodes each run on its own, as in the {@code auth} of a Docker config. */
    public static Stream<String> withDecoded(String text) {
        return Stream.concat(
                Stream.of(text),
                BASE64.matcher(text)
                        .results()
                        .filter(it -> it.group().length() % 4 != 1)
                        .map(it -> Base64Text.decode(it.group()))
                        .filter(plain -> plain.indexOf('\ufffd') < 0));
    }

    /** Values as one line of JSON. Parsers of YAML refuse some characters that JSON has as they are, and fold others. */
    public static String json(Object values) {
        return NOT_YAML.matcher(JSON.valueToTree(values).toString())
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
