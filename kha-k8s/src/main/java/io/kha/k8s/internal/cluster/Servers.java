package io.kha.k8s.internal.cluster;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kha.k8s.internal.json.Doc;
import io.kha.k8s.internal.json.Yamls;
import java.util.List;

/** The addresses of the API in the text of a kubeconfig. */
final class Servers {
    private Servers() {}

    static List<String> in(String kubeconfig) {
        return Yamls.read(kubeconfig).at("clusters").items().stream()
                .map(c -> c.text("cluster", "server"))
                .toList();
    }

    /** The same kubeconfig with another address. */
    static String at(String server, String kubeconfig) {
        var copy = new Doc(Yamls.read(kubeconfig).json().deepCopy());
        for (var entry : copy.at("clusters").items()) {
            if (entry.at("cluster").json() instanceof JsonObject cluster) {
                cluster.add("server", new JsonPrimitive(server));
            }
        }
        return Yamls.write(copy);
    }
}
