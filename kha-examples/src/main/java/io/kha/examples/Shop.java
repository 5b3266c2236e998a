package io.kha.examples;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import io.kha.k8s.KubernetesApi;
import io.kha.k8s.NodePort;
import io.kha.step.Fleet;
import io.kha.step.Recipe;
import io.kha.transport.Transport;
import java.nio.file.Path;
import java.util.List;

/** An application in a cluster. */
final class Shop {
    private Shop() {}

    static NodePort served(Kha kha, Cluster cluster, Transport ssh, Path manifest) {
        // tag::application[]
        try (var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
            var shop = Application.deploy(client.api(), manifest);
            var outside = shop.expose(8080); // 192.168.60.71:30001, 192.168.60.72:30001, ...
            shop.scale(5);
            shop.roll("registry.example.org/shop:2");
            return outside;
        }
        // end::application[]
    }

    static Recipe smoke() {
        // tag::smoke[]
        var recipe = Recipe.standard(new KubernetesApi())
                .after("dns/spread", KubernetesApi.smoke("nginx:1.29"), _ -> List.of(Fleet.API));
        // end::smoke[]
        return recipe;
    }
}
