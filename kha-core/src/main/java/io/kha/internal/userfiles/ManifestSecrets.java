package io.kha.internal.userfiles;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.LazySchemas;
import io.kha.internal.util.SecretRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The Secrets among the objects of a manifest, such as the private keys that {@code helm template} makes for Cilium. */
public final class ManifestSecrets {
    /** A value in the {@code data} or {@code stringData} of a Secret, with the name of that Secret. */
    public record Found(String secret, String value) {
        @Override
        public String toString() {
            return secret;
        }
    }

    /** The names of a manifest's objects, and all that {@link SecretRule} finds in them. */
    public record Suspected(List<String> objects, List<String> secrets) {
        @Override
        public String toString() {
            return objects.toString();
        }
    }

    /** Every call masks these secrets, and the search takes seconds in a large manifest. An entry goes at the first call after the last definition with its text. */
    private static final Map<String, Suspected> SUSPECTED = Collections.synchronizedMap(new WeakHashMap<>());

    private ManifestSecrets() {}

    public static Suspected suspected(String manifest) {
        var known = SUSPECTED.get(manifest);
        if (known == null) { // outside the map's lock, so that other clusters do not wait
            var names = new ArrayList<String>();
            var secrets = new ArrayList<String>();
            eachObject(manifest, object -> {
                names.add(asText(object.at("/metadata/name")));
                secrets.addAll(SecretRule.inTree("", object));
            });
            known = new Suspected(List.copyOf(names), List.copyOf(secrets));
            SUSPECTED.put(manifest, known);
        }
        return known;
    }

    /** Returns the values of all Secrets in the manifest of a valid cluster. */
    public static List<Found> in(String manifest) {
        var found = new ArrayList<Found>();
        if (manifest.contains("Secret")) {
            eachObject(manifest, object -> add(object, found));
        }
        return found;
    }

    /** Goes through the objects of a manifest, and those in its lists. */
    public static void eachObject(String manifest, Consumer<JsonNode> action) {
        LazySchemas.yaml(manifest).forEach(document -> visit(document, action));
    }

    private static void visit(JsonNode object, Consumer<JsonNode> action) {
        object.path("items").forEach(item -> visit(item, action));
        action.accept(object);
    }

    private static void add(JsonNode object, List<Found> found) {
        if (asText(object.path("kind")).equals("Secret")) {
            for (var field : List.of("data", "stringData")) {
                for (var value : object.path(field)) {
                    if (!value.isNull() && !asText(value).isEmpty()) {
                        found.add(new Found(asText(object.at("/metadata/name")), asText(value)));
                    }
                }
            }
        }
    }
}
