package io.kha.k8s.internal.cluster;

import io.kha.k8s.internal.json.Yamls;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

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
        var copy = Yamls.read(kubeconfig);
        for (var entry : copy.at("clusters").items()) {
            if (entry.at("cluster").node() instanceof ObjectNode cluster) {
                cluster.put("server", server);
            }
        }
        return Yamls.write(copy);
    }
}
