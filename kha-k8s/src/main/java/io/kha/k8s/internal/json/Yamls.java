package io.kha.k8s.internal.json;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.ToNumberPolicy;
import io.kha.internal.util.YamlDocuments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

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
        return all.isEmpty() ? new Doc(JsonNull.INSTANCE) : all.get(0);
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
        return new Doc(json(document));
    }

    private static JsonElement json(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            var object = new JsonObject();
            map.forEach((key, each) -> object.add((String) key, json(each)));
            return object;
        }
        if (value instanceof List<?> list) {
            var array = new JsonArray();
            list.forEach(each -> array.add(json(each)));
            return array;
        }
        if (value instanceof Double || value instanceof BigInteger) {
            double decimal = ((Number) value).doubleValue();
            // kubectl sends 2.0 as 2, which the API takes for a field of whole numbers
            return decimal == Math.rint(decimal) && Math.abs(decimal) < 1e21
                    ? new JsonPrimitive(BigDecimal.valueOf(decimal).toBigInteger())
                    : new JsonPrimitive(decimal);
        }
        if (value instanceof Number number) {
            return new JsonPrimitive(number);
        }
        if (value instanceof Boolean truth) {
            return new JsonPrimitive(truth);
        }
        return value == null ? JsonNull.INSTANCE : new JsonPrimitive((String) value);
    }

    /** A document in block style. */
    public static String write(Doc doc) {
        var style = new DumperOptions();
        style.setDefaultFlowStyle(FlowStyle.BLOCK);
        style.setDefaultScalarStyle(ScalarStyle.PLAIN);
        var gson = new GsonBuilder()
                .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
                .create();
        return new Yaml(style).dump(gson.fromJson(doc.json(), Object.class));
    }
}
