package io.kha.internal.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.Inventory;
import io.kha.transport.Content;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Bundles and archives with the default images of an earlier version of kha. */
class FormerImagesTest {
    private static final Cni FLANNEL = Cni.flannel("10.244.0.0/16");

    private static Cluster cluster(Cni network) {
        return Cluster.of("one", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(network));
    }

    private static List<String> lacking(Cni network) {
        var needs = new Needs(cluster(network), Inventory.EMPTY, List.of());
        return needs.images().keySet().stream()
                .filter(image -> !needs.doesWithout(image, Flannel.FORMER.values()))
                .toList();
    }

    private static Inventory archived(Collection<String> images) {
        var file = new Content.Local(Path.of("images.tar"), 1, "0".repeat(64));
        return new Inventory(Map.of(), Map.of(), List.of(new Inventory.Archive(file, List.copyOf(images), Map.of())));
    }

    @Test
    void aBundleLacksOnlyWhatTheDefinitionAsksFor() {
        assertEquals(List.of(), lacking(FLANNEL));
        assertEquals(List.of(KubeRouter.IMAGE), lacking(FLANNEL.enforcePolicies(true)));
        assertEquals(List.of(Flannel.IMAGE), lacking(FLANNEL.image(Flannel.IMAGE)));
    }

    @Test
    void flannelHasTheVersionOfTheArchives() {
        var cluster = cluster(FLANNEL);
        var former = Flannel.Pods.former(cluster);
        assertEquals(former, Flannel.Pods.of(cluster, archived(Flannel.FORMER.values())));
        assertEquals(
                new Flannel.Pods(Flannel.IMAGE, Flannel.PLUGIN_IMAGE, true),
                Flannel.Pods.of(cluster, archived(Flannel.FORMER.keySet()), former));
    }
}
