package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kha.Chart;
import io.kha.Cluster;
import java.util.List;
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
