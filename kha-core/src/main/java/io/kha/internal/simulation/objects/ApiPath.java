package io.kha.internal.simulation.objects;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A path of the Kubernetes API.
 *
 * @param apiVersion as objects carry it
 * @param namespace empty for what is in none, and for all
 * @param resource in the plural
 * @param name empty for a list
 * @param sub the subresource, empty for the object
 * @param query by name
 */
public record ApiPath(
        String apiVersion, String namespace, String resource, String name, String sub, Map<String, String> query) {
    /** The path of one object, without a subresource or a query. */
    public ApiPath(String apiVersion, String namespace, String resource, String name) {
        this(apiVersion, namespace, resource, name, "", Map.of());
    }

    public static ApiPath of(String path) {
        int question = path.indexOf('?');
        var parts = List.of(
                (question < 0 ? path : path.substring(0, question)).substring(1).split("/"));
        int root = parts.getFirst().equals("apis") ? 3 : 2;
        if (parts.size() <= root) {
            throw new IllegalStateException("the simulated API knows no " + path);
        }
        var version = String.join("/", parts.subList(1, root));
        var rest = parts.subList(root, parts.size());
        var namespace = "";
        if (rest.get(0).equals("namespaces") && rest.size() > 2) {
            namespace = rest.get(1);
            rest = rest.subList(2, rest.size());
        }
        return new ApiPath(
                version,
                namespace,
                rest.get(0),
                at(rest, 1),
                at(rest, 2),
                question < 0 ? Map.of() : query(path.substring(question + 1)));
    }

    private static String at(List<String> parts, int i) {
        // Clients escape the colon in a name such as system:coredns. Only in a query is a plus a space.
        return i < parts.size() ? URLDecoder.decode(parts.get(i).replace("+", "%2B"), StandardCharsets.UTF_8) : "";
    }

    private static Map<String, String> query(String text) {
        var query = new LinkedHashMap<String, String>();
        for (var pair : text.split("&")) {
            int equals = pair.indexOf('=');
            var name = equals < 0 ? pair : pair.substring(0, equals);
            query.put(name, URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return query;
    }

    public ApiPath named(String name) {
        return new ApiPath(apiVersion, namespace, resource, name, sub, query);
    }

    /** The key in the store: the same for all groups and versions of a resource. */
    String key() {
        return resource + "|" + namespace + "|" + name;
    }
}
