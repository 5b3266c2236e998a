package io.kha.internal.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kha.Chart;
import io.kha.Cluster;
import java.util.List;
import java.util.stream.Stream;

/** The values that Helm gets for a chart. */
public final class ChartValues {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ChartValues() {}

    /** The keys of a path with dots between them. */
    public static List<String> keys(String path) {
        return Stream.of(path.split("(?<!\\\\)\\.", -1))
                .map(key -> key.replace("\\.", "."))
                .toList();
    }

    /** The chart's values with the cluster's addresses in their places, and with the secret ones. */
    public static ObjectNode of(Chart chart, Cluster cluster) {
        ObjectNode values = JSON.valueToTree(chart.values());
        placed(values, cluster);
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

    /** Values as JSON that parsers of YAML read too: these refuse some characters, and fold others, unless they are escaped. */
    public static String json(Object values) {
        var text = new StringBuilder();
        JSON.valueToTree(values)
                .toString()
                .chars()
                .forEach(c -> text.append(
                        (c >= 0x7f && c <= 0x9f) || c == 0x2028 || c == 0x2029 || c == 0xfeff || c >= 0xfffe
                                ? "\\u%04x".formatted(c)
                                : String.valueOf((char) c)));
        return text.toString();
    }
}
