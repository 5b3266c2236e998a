package io.kha.internal.bundle;

import io.kha.Chart;
import io.kha.Cluster;
import io.kha.internal.download.Reference;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.node.NeededImages;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.Inventory;
import io.kha.internal.userfiles.AllManifests;
import io.kha.internal.userfiles.ManifestImages;
import io.kha.internal.util.Lists;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a definition shows that it needs of a bundle. Both its writer and a plan ask here.
 *
 * @param local the files that the definition names by their paths
 * @param leftOut as an {@link Index} has them
 */
record Needs(Cluster cluster, Inventory local, List<String> leftOut) {
    /** The name of an image as containerd has it. */
    static String full(String image) {
        return Reference.of(image).toString();
    }

    List<Chart> charts() {
        return Charts.of(cluster).stream()
                .filter(chart -> chart.path().isEmpty())
                .toList();
    }

    /** The images by their names as given, each with whether kubelets pull it even if they have it. Without kubeadm's and those of charts. */
    Map<String, Boolean> images() {
        var all = new TreeMap<String, Boolean>();
        NeededImages.named(cluster).forEach(name -> all.put(name, false));
        AllManifests.texts(cluster)
                .map(ManifestImages::in)
                .forEach(found -> found.forEach((name, pulled) -> all.merge(name, pulled, Boolean::logicalOr)));
        return all;
    }

    /** Whether an image with this full name belongs into the bundle. */
    boolean wants(String image) {
        return !isLeftOut(image) && archived().stream().noneMatch(image::equals);
    }

    /** Whether a bundle with these images, from an earlier version of kha, builds the cluster without a default image of today. */
    boolean doesWithout(String image, Collection<String> images) {
        var network = cluster.network();
        if (image.equals(KubeRouter.IMAGE)) {
            return network.enforcePolicies().isEmpty();
        }
        var former = Flannel.FORMER.get(image);
        return former != null
                && Stream.of(network.image(), network.pluginImage()).noneMatch(Optional.of(image)::equals)
                && (images.contains(former) || !wants(former));
    }

    boolean isLeftOut(String image) {
        return leftOut.stream()
                .anyMatch(each -> each.endsWith("*")
                        ? image.startsWith(each.substring(0, each.length() - 1))
                        : image.equals(each));
    }

    private List<String> archived() {
        return local.archives().stream()
                .flatMap(archive -> archive.images().stream())
                .map(ImageNames::full)
                .toList();
    }

    /** The short names of kubeadm's images that these do not have, nor the definition's archives, and that were not left out. */
    List<String> lackingForKubeadm(Collection<String> images) {
        var repository = full(cluster.images().repository().orElse(KubeadmImages.PUBLIC) + "/pause")
                .replaceFirst("pause:latest$", "");
        var known = Lists.concat(images, archived(), leftOut).stream()
                .filter(name -> name.startsWith(repository) || name.startsWith("k8s.gcr.io/")) // as early in 1.24
                .toList();
        return NeededImages.ofKubeadm(cluster).stream()
                .filter(needed -> !isLeftOut(repository + needed + (needed.contains(":") ? "" : ":")))
                .filter(needed -> known.stream().noneMatch(name -> NeededImages.is(name, needed)))
                .toList();
    }
}
