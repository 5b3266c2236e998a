package io.kha.k8s.internal.json;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.internal.objects.Doc;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.YamlDocuments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/** YAML texts as documents and back: plain data only, never types that a text names. */
public final class Yamls {
    private Yamls() {}

    /**
     * The one document of a text.
     *
     * @throws YAMLException if the text cannot be read, or has several documents
     */
    public static Doc read(String text) {
        var all = readAll(text);
        if (all.size() > 1) {
            throw new YAMLException("expected one document, but found " + all.size());
        }
        return all.isEmpty() ? Doc.NOTHING : all.getFirst();
    }

    /**
     * The documents of a text, without empty ones, as kubectl reads them.
     *
     * @throws YAMLException if the text cannot be read
     */
    public static List<Doc> readAll(String text) {
        return YamlDocuments.ofManifest(text).stream().map(Yamls::doc).toList();
    }

    /** A document of {@link YamlDocuments} as the JSON that kubectl sends. */
    public static Doc doc(Object document) {
        return new Doc(tree(document));
    }

    private static JsonNode tree(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> fields -> {
                var map = JSON.createObjectNode();
                fields.forEach((key, each) -> map.set(String.valueOf(key), tree(each)));
                yield map;
            }
            case List<?> items ->
                JSON.createArrayNode().addAll(items.stream().map(Yamls::tree).toList());
            case Boolean flag -> BooleanNode.valueOf(flag);
            case Double number -> scalar(decimal(number));
            case BigInteger number -> scalar(decimal(number.doubleValue()));
            case null, default -> scalar(value);
        };
    }

    private static JsonNode scalar(@Nullable Object sent) {
        // Parsed, a number has the node type that it has in the API's answers, so the two are equal.
        return sent instanceof String text ? StringNode.valueOf(text) : JsonTrees.orMissing(String.valueOf(sent));
    }

    /** kubectl sends 2.0 as 2, which the API takes for a field of whole numbers. */
    private static Number decimal(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e21
                ? BigDecimal.valueOf(value).toBigInteger()
                : value;
    }

    /** A document in block style. */
    public static String write(Doc doc) {
        return DocumentText.plainYaml(JSON.convertValue(doc.node(), Object.class));
    }
}
