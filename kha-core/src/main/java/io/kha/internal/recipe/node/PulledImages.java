package io.kha.internal.recipe.node;

import io.kha.Diagnostic;
import io.kha.Nginx;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.recipe.runtime.ContainerdFile;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.userfiles.AllManifests;
import io.kha.internal.userfiles.ManifestImages;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of images that the hosts of a new cluster will pull from the Internet although the definition names archives or a repository.
 * Without Internet, an apply would only fail when such an image is needed.
 */
public final class PulledImages {
    private static final Set<String> PUBLIC = Set.of("registry.k8s.io", "k8s.gcr.io");

    private PulledImages() {}

    public static List<Diagnostic> warnings(Fleet fleet) {
        return Lists.concat(pulled(fleet), withoutController(fleet));
    }

    private static List<Diagnostic> withoutController(Fleet fleet) {
        return !SafeDefault.NETWORK_POLICIES.isOn(fleet.cluster()) || KubeRouter.isWanted(fleet) || exists(fleet)
                ? List.of()
                : List.of(Reported.warning(
                        fleet,
                        fleet.cluster().name(),
                        "NetworkPolicies will not be enforced, because the hosts cannot get " + KubeRouter.IMAGE,
                        Remedies.of("add that image to the archives or the bundle")
                                .or("or name a copy that they can pull in ", Remedy.POLICY_IMAGE.mention())));
    }

    private static List<Diagnostic> pulled(Fleet fleet) {
        var images = fleet.cluster().images();
        if (images.archives().isEmpty() && images.repository().isEmpty() || exists(fleet)) {
            return List.of();
        }
        var given = ContainerdFile.archived(fleet);
        var pulled = needed(fleet)
                .filter(image -> given.stream().noneMatch(name -> NeededImages.is(name, image)))
                .collect(Collectors.joining(", "));
        return pulled.isEmpty()
                ? List.of()
                : List.of(Diagnostic.warning(
                        fleet.cluster().name(),
                        "the hosts will pull these images from the Internet: " + pulled,
                        "if the hosts are air-gapped, add the images to the archives, or name your registry's copies"));
    }

    private static boolean exists(Fleet fleet) {
        // Nothing is known, so there is nothing to warn of.
        return Known.orElse(() -> ControlPlane.existing(fleet).isPresent(), true);
    }

    /** The images that have public names, and whose registry has no mirror. Whoever sets another name has a place for the image. */
    private static Stream<String> needed(Fleet fleet) {
        var cluster = fleet.cluster();
        var all = new ArrayList<String>();
        var others = new ArrayList<String>();
        var mirrored = cluster.images().mirrors().keySet();
        if (cluster.images().repository().filter(r -> !PUBLIC.contains(r)).isEmpty()
                && PUBLIC.stream().noneMatch(mirrored::contains)) {
            all.addAll(NeededImages.ofKubeadm(cluster));
            all.remove("etcd");
            cluster.binaries().ifPresent(binaries -> {
                if (binaries.hasDns() && binaries.dnsImage().isEmpty()) {
                    all.add("coredns");
                }
                all.add("pause");
            });
        }
        AllManifests.texts(cluster)
                .forEach(manifest -> ManifestImages.in(manifest).keySet().stream()
                        .map(image -> image.replaceFirst("^docker\\.io/", ""))
                        .distinct()
                        .forEach(all::add));
        if (Flannel.inPods(cluster)) {
            var pods = Flannel.Pods.of(cluster, fleet.inventory());
            if (cluster.network().image().isEmpty()) {
                others.add(pods.image());
            }
            if (cluster.network().pluginImage().isEmpty()) {
                others.add(pods.pluginImage());
            }
        }
        if (KubeRouter.isWanted(fleet) && cluster.network().policyImage().isEmpty()) {
            others.add(KubeRouter.IMAGE.replace("docker.io/", ""));
        }
        if (Runtimes.runsEtcd(cluster) && cluster.etcd().image().isEmpty()) {
            others.add(Runtimes.etcdImage(cluster));
        }
        Balancer.of(cluster)
                .filter(Balancer::inContainer)
                .map(Balancer::nginx)
                .filter(nginx -> nginx.image().equals(Nginx.IMAGE))
                .ifPresent(nginx -> others.add(nginx.image()));
        others.removeIf(image -> mirrored.contains(ImageNames.registry(image)));
        all.addAll(others);
        return all.stream();
    }
}
