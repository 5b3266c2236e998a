package io.kha.k8s.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.gson.ToNumberPolicy;
import io.kha.internal.util.YamlDocuments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

/** YAML texts as documents and back: plain data only, never types that a text names. */
public final class Yamls {
    private static final JsonSerializer<Number> DECIMAL = (number, type, context) -> decimal(number.doubleValue());
    private static final Gson SENT = new GsonBuilder()
            .serializeNulls()
            .registerTypeAdapter(Double.class, DECIMAL)
            .registerTypeAdapter(BigInteger.class, DECIMAL)
            .create();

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
        return new Doc(SENT.toJsonTree(document));
    }

    /** kubectl sends 2.0 as 2, which the API takes for a field of whole numbers. */
    private static JsonPrimitive decimal(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e21
                ? new JsonPrimitive(BigDecimal.valueOf(value).toBigInteger())
                : new JsonPrimitive(value);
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
