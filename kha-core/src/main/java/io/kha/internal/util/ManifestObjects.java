package io.kha.internal.util;

import io.kha.ErrorCode;
import io.kha.KhaException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The objects of a manifest, with those of a {@code List} in its place. */
public final class ManifestObjects {
    private ManifestObjects() {}

    /** Throws a {@link KhaException} if the text cannot be read, or has anything but objects with a version, a kind and a name. */
    public static List<Map<?, ?>> of(String text) {
        var objects = new ArrayList<Map<?, ?>>();
        try {
            YamlDocuments.ofManifest(text).forEach(document -> add(document, objects));
        } catch (UnreadableYaml e) {
            throw ErrorCode.INVALID_FILE.exception(e.about("the manifest"), e);
        }
        return objects;
    }

    private static void add(@Nullable Object document, List<Map<?, ?>> objects) {
        if (!(document instanceof Map<?, ?> object)) {
            throw ErrorCode.INVALID_FILE.exception(
                    "the manifest has a text or a list in place of an object", "check that it is the right file");
        }
        if (text(object, "kind").endsWith("List") && object.get("items") instanceof List<?> items) {
            items.forEach(item -> add(item, objects));
            return;
        }
        objects.add(object);
        for (var path : List.of("apiVersion", "kind", "metadata.name")) {
            if (text(object, path).isEmpty()) {
                throw ErrorCode.INVALID_FILE.exception("object " + objects.size() + " of the manifest has no " + path);
            }
        }
    }

    private static String text(Map<?, ?> object, String path) {
        Object value = object;
        for (var key : path.split("\\.", -1)) {
            value = value instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return value == null || value instanceof Map || value instanceof List ? "" : value.toString();
    }
}
