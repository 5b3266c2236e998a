package io.kha.internal.recipe.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ImageNamesTest {
    @Test
    void aWorkerGetsTheNginxOfABundle_whichAnAddonMayShareWithTheEndpoint() {
        var cluster = Cluster.of("prod", c -> c.kubernetes("1.36.2")
                .masters("10.0.0.11")
                .workers("10.0.0.21")
                .endpoint(Endpoint.vip("10.0.0.10"))
                .network(Cni.bridge("10.244.0.0/16")));
        var bundled = cluster.with(c -> c.downloads(d -> d.bundle(Path.of("prod.bundle"))));
        var nginx = cluster.endpoint().vip().orElseThrow().loadBalancer().image();
        var worker = cluster.workers().get(0);
        assertTrue(ImageNames.isNeeded(nginx, worker, bundled));
        assertFalse(ImageNames.isNeeded(nginx, worker, cluster));
        assertFalse(ImageNames.isNeeded("registry.k8s.io/kube-apiserver:v1.36.2", worker, bundled));
    }
}
