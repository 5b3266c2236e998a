package io.kha.k8s.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.ToNumberPolicy;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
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
        return YamlDocuments.of(asYaml(text)).stream().map(Doc::new).toList();
    }

    /** JSON is YAML too, except for tabs, an escaped slash, and objects one after the other, as {@code jq} prints them. */
    @SuppressWarnings("deprecation") // setStrictness is missing before Gson 2.11
    private static String asYaml(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return text;
        }
        var yaml = new StringBuilder();
        var elements = new Gson().getAdapter(JsonElement.class);
        try (var json = new JsonReader(new StringReader(text))) {
            while (json.peek() == JsonToken.BEGIN_OBJECT) {
                json.setLenient(false);
                yaml.append("--- ").append(elements.read(json)).append('\n');
                json.setLenient(true); // for the next object to be allowed
            }
            return json.peek() == JsonToken.END_DOCUMENT ? yaml.toString() : text;
        } catch (IOException e) {
            return text; // YAML in braces
        }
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
