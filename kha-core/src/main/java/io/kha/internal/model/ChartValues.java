package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kha.Chart;
import io.kha.Cluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values that Helm gets for a chart. */
public final class ChartValues {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern NOT_YAML = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff]");

    private ChartValues() {}

    /** The keys of a path with dots between them. */
    public static List<String> keys(String path) {
        return Stream.of(path.split("(?<!\\\\)\\.", -1))
                .map(key -> key.replace("\\.", "."))
                .toList();
    }

    /** All values of a chart. */
    public static ObjectNode of(Chart chart, Cluster cluster) {
        return withSecret(plain(chart, cluster), chart);
    }

    /** The values that are not secret, with the cluster's addresses in their places. */
    public static ObjectNode plain(Chart chart, Cluster cluster) {
        return (ObjectNode) placed(JSON.valueToTree(chart.values()), cluster);
    }

    /** The secret values alone. */
    public static ObjectNode secret(Chart chart) {
        return withSecret(JSON.createObjectNode(), chart);
    }

    private static ObjectNode withSecret(ObjectNode values, Chart chart) {
        chart.secretValues().forEach((path, secret) -> {
            var keys = keys(path);
            var parent = values;
            for (var key : keys.subList(0, keys.size() - 1)) {
                parent = parent.get(key) instanceof ObjectNode child ? child : parent.putObject(key);
            }
            parent.put(keys.get(keys.size() - 1), secret.revealText());
        });
        return values;
    }

    private static JsonNode placed(JsonNode value, Cluster cluster) {
        if (value instanceof ObjectNode mapping) {
            mapping.properties().forEach(field -> field.setValue(placed(field.getValue(), cluster)));
        } else if (value.isArray()) {
            var list = JSON.createArrayNode();
            value.forEach(item -> list.add(placed(item, cluster)));
            return list;
        }
        return value.isTextual()
                ? TextNode.valueOf(EndpointPlaced.in(value.asText(), cluster.endpoint())
                        .replace("{podSubnet}", cluster.network().podSubnet()))
                : value;
    }

    /** The values that are no mappings, or empty ones, by the paths of their keys. */
    public static Map<String, JsonNode> leaves(JsonNode values) {
        var leaves = new TreeMap<String, JsonNode>();
        for (var field : values.properties()) {
            var key = field.getKey().replace(".", "\\.");
            if (field.getValue().isObject() && !field.getValue().isEmpty()) {
                leaves(field.getValue()).forEach((beneath, value) -> leaves.put(key + "." + beneath, value));
            } else {
                leaves.put(key, field.getValue());
            }
        }
        return leaves;
    }

    /** The keys of the values that plans show, though they seem to be passwords or tokens. */
    static List<String> exposed(Chart chart) {
        return leaves(JSON.valueToTree(chart.values())).entrySet().stream()
                .filter(leaf -> looksSecret(leaf.getKey(), leaf.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a value seems to be a password or a token, by its key. */
    public static boolean looksSecret(String key, JsonNode value) {
        return (value.isTextual() || value.isNumber())
                && !value.asText().isEmpty()
                && key.matches("(?is).*(passw(or)?d|token)");
    }

    /** Values as one line of JSON. */
    public static String json(Object values) {
        return forYaml(JSON.valueToTree(values).toString());
    }

    /** Values as JSON with a line for each, as a plan shows them. */
    public static String text(JsonNode values) {
        return forYaml(values.toPrettyString().replace("\r\n", "\n")) + "\n";
    }

    /** Parsers of YAML refuse some characters that JSON has as they are, and fold others. */
    private static String forYaml(String json) {
        return NOT_YAML.matcher(json)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
