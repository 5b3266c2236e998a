package io.kha.k8s.internal.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** YAML texts as documents and back: plain data only, never types that a text names. */
public final class Yamls {
    private Yamls() {}

    /** The one document of a text. */
    public static Doc read(String text) {
        return new Doc(new Gson().toJsonTree((Object) yaml().load(text)));
    }

    /** The documents of a text, without empty ones. */
    public static List<Doc> readAll(String text) {
        var all = new ArrayList<Doc>();
        for (var document : yaml().loadAll(text)) {
            if (document != null) {
                all.add(new Doc(new Gson().toJsonTree(document)));
            }
        }
        return all;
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

    private static Yaml yaml() {
        var limits = new LoaderOptions();
        limits.setCodePointLimit(64 << 20); // the kinds that some operators define have several MB
        limits.setNestingDepthLimit(200);
        limits.setAllowDuplicateKeys(false); // of two objects without --- between them the first would be lost
        var style = new DumperOptions();
        return new Yaml(new SafeConstructor(limits), new Representer(style), style, limits, new Texts());
    }

    /** Reads a date without quotes as text, as kubectl does. */
    private static final class Texts extends Resolver {
        @Override
        public void addImplicitResolver(Tag tag, Pattern pattern, String first, int limit) {
            if (!tag.equals(Tag.TIMESTAMP)) {
                super.addImplicitResolver(tag, pattern, first, limit);
            }
        }
    }
}
