package io.kha.internal.definition;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.internal.model.ChartValues;
import io.kha.internal.util.SecretRule;
import io.kha.internal.util.YamlTrees;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Reads and writes the values of a chart: a mapping, one or more files, or the text of a file. Only a file or a text can have null. */
final class ValuesCodec implements Codec<ValuesCodec.Values> {
    private static final Codec<List<Path>> FILES = new ListCodec<>(Scalars.PATH);

    /** One of the three forms. */
    record Values(Map<String, Object> mapping, List<Path> files, Optional<String> text) {}

    static Optional<Values> of(Chart chart) {
        if (!chart.valuesSources().isEmpty()) {
            return Optional.of(new Values(
                    Map.of(), chart.valuesSources().stream().map(Path::of).toList(), Optional.empty()));
        }
        var text =
                Optional.of(chart.values()).filter(ValuesCodec::hasNull).map(values -> ChartValues.json(values) + "\n");
        return Optional.of(new Values(chart.values(), List.of(), text));
    }

    static Chart with(Chart chart, Values values) {
        return !values.files().isEmpty()
                ? chart.values(values.files())
                : values.text().map(chart::values).orElseGet(() -> chart.values(values.mapping()));
    }

    private static boolean hasNull(@Nullable Object value) {
        var parts = value instanceof Map<?, ?> map ? map.values() : value;
        return parts == null
                || (parts instanceof Collection<?> all && all.stream().anyMatch(ValuesCodec::hasNull));
    }

    @Override
    public Optional<Values> read(Value value, String example, ReadContext context) {
        if (value instanceof Value.Items) {
            return FILES.read(value, "values: [common.yaml, prod.yaml]", context)
                    .map(files -> new Values(Map.of(), files, Optional.empty()));
        }
        if (!(value instanceof Value.Scalar scalar) || value.isEmpty()) {
            return FieldsCodec.CODEC
                    .read(value, example, context)
                    .map(mapping -> new Values(mapping, List.of(), Optional.empty()));
        }
        return scalar.text().contains("\n")
                ? Optional.of(new Values(Map.of(), List.of(), Optional.of(scalar.text())))
                : Scalars.PATH
                        .read(value, example, context)
                        .map(file -> new Values(Map.of(), List.of(file), Optional.empty()));
    }

    @Override
    public Object write(Values given, String where, SecretReferences references) {
        var values = references.withholds() ? withheld(given) : given;
        if (values.files().size() > 1) {
            return FILES.write(values.files(), where, references);
        }
        return values.files().stream()
                .findFirst()
                .<Object>map(file -> references.path(where, file.toString()))
                .or(values::text)
                .orElse(values.mapping());
    }

    /** Only the whole tree tells the data of a Secret, and a value by the name beside it. */
    private static Values withheld(Values values) {
        JsonNode tree = JSON.valueToTree(values.mapping());
        var masked = SecretRule.maskedTree(tree);
        if (masked.equals(tree)) {
            return values;
        }
        var text = ChartValues.json(masked).replace(SecretRule.MASK, SecretReferences.WITHHELD) + "\n";
        return new Values(
                mapping(YamlTrees.read(text).getFirst()),
                values.files(),
                values.text().map(_ -> text));
    }

    private static Map<String, Object> mapping(JsonNode tree) {
        return JSON.convertValue(tree, new TypeReference<Map<String, Object>>() {});
    }

    /** A written definition without the hidden values of its charts. Adds their settings to the needs. */
    static String withheldIn(String yaml, Predicate<String> plain, Map<String, String> needs) {
        for (var document : yaml.contains("values:") ? YamlTrees.ifReadable(yaml) : List.<JsonNode>of()) {
            JsonNode before = document.deepCopy();
            List.of("addons", "network", "cloudProvider")
                    .forEach(key -> withhold(key, document.path(key), plain, needs));
            if (!document.equals(before)) {
                return DocumentWriter.yaml(mapping(document));
            }
        }
        return yaml;
    }

    private static void withhold(String where, JsonNode node, Predicate<String> plain, Map<String, String> needs) {
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            withhold(where + "[" + i + "]", node.get(i), plain, needs);
        }
        for (var field : node.properties()) {
            var place = Value.beneath(where, field.getKey());
            var value = field.getValue();
            if (!field.getKey().equals("values") || where.endsWith(".secretValue")) {
                withhold(place, value, plain, needs);
            } else if (value.isObject() || asText(value).contains("\n")) {
                var tree =
                        YamlTrees.ifReadable(asText(value)).stream().findFirst().orElse(value);
                var masked = ChartValues.masked(tree, SecretReferences.WITHHELD, plain);
                if (!masked.equals(tree)) {
                    field.setValue(tree.equals(value) ? masked : StringNode.valueOf(ChartValues.json(masked) + "\n"));
                    needs.keySet().removeIf(key -> key.startsWith(place + "."));
                    needs.put(
                            place,
                            "a value for each " + SecretReferences.WITHHELD
                                    + ", which may be in a Secret; `helm get values NAME -n NAMESPACE` shows today's, which may differ");
                }
            }
        }
    }

    @Override
    public Map<String, Object> schema() {
        return Schema.of("type", List.of("object", "string", "array", "null"), "items", Scalars.PATH.schema());
    }
}
