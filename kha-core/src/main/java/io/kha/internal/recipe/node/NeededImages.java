package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.model.Balancer;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.nodes.DnsImage;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.releases.Release;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The images that a definition needs, but for those of its manifests and charts. */
public final class NeededImages {
    private NeededImages() {}

    /** Kubernetes' images without their repository, and without the tags that only kubeadm knows. */
    public static List<String> ofKubeadm(Cluster cluster) {
        var all = new ArrayList<String>();
        if (cluster.binaries().isEmpty()) {
            Stream.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy")
                    .filter(name -> !name.equals("kube-proxy")
                            || cluster.serviceProxy().isKubeProxy()
                            || !Release.of(cluster).notesSkippedAddons())
                    .forEach(name -> all.add(name + ":v" + cluster.kubernetes()));
            all.addAll(Release.of(cluster).dnsImages());
            all.add("pause");
            if (cluster.etcd().isStacked()) {
                all.add("etcd");
            }
        }
        return all;
    }

    /** Whether an image is the one with such a short name. */
    public static boolean is(String name, String image) {
        var full = "/" + name.replace("-amd64:", ":"); // as images were called up to 1.11
        return full.endsWith("/" + image) || (!image.contains(":") && full.contains("/" + image + ":"));
    }

    /** The others that kha itself runs. */
    public static List<String> named(Cluster cluster) {
        var all = new ArrayList<String>();
        cluster.binaries().ifPresent(binaries -> {
            all.add(cluster.images().repository().orElse("registry.k8s.io") + "/"
                    + ContainerdConfig.pause(Release.of(cluster)));
            if (binaries.hasDns()) {
                all.add(DnsImage.of(cluster));
            }
        });
        if (Flannel.inPods(cluster)) {
            all.addAll(List.of(Flannel.image(cluster), Flannel.pluginImage(cluster)));
        }
        if (SafeDefault.NETWORK_POLICIES.isOn(cluster)) {
            all.add(KubeRouter.image(cluster));
        }
        if (Runtimes.runsEtcd(cluster)) {
            all.add(Runtimes.etcdImage(cluster));
        }
        Balancer.of(cluster)
                .filter(Balancer::inContainer)
                .ifPresent(balancer -> all.add(balancer.nginx().image()));
        return all;
    }
}
