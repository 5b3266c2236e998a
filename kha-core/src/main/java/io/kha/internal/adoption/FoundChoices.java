package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.ServiceProxy;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.render.CloudFlags;
import io.kha.transport.Read;
import java.util.List;

/** Finds out whether a cluster runs without kube-proxy, whether it has a cloud provider, and whether its kubelets have serving certificates of kha's. */
public final class FoundChoices {
    public static final Read.Api KUBE_PROXY =
            new Read.Api("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy");

    private FoundChoices() {}

    public static Cluster added(Cluster cluster, FoundCluster found) {
        return withCloud(found.hasKubeProxy() ? cluster : withoutKubeProxy(cluster), found);
    }

    /** What was found, without the fields of a ConfigMap that kube-proxy has left behind, if the definition has no kube-proxy. */
    static Cluster asIn(Cluster defined, Cluster found) {
        return defined.serviceProxy().isKubeProxy() ? found : withoutKubeProxy(found);
    }

    /** As plain fields and a flag, the certificates would be used and never renewed. */
    static Cluster withServingCertificates(Cluster cluster) {
        var fields = KubeletServing.fields();
        if (!cluster.kubeadm().kubelet().entrySet().containsAll(fields.entrySet())) {
            return cluster;
        }
        var ca = cluster.kubeadm().extraArgs(Component.APISERVER).get(KubeletServing.FLAG);
        var flags = KubeletServing.authority(cluster).equals(ca) ? List.of(KubeletServing.FLAG) : List.<String>of();
        return cluster.with(c -> c.pki(p -> p.kubeletServingCertificates(true))
                .kubeadm(k -> k.withoutKubeletFields(fields.keySet()).withoutExtraArgs(Component.APISERVER, flags)));
    }

    private static Cluster withoutKubeProxy(Cluster cluster) {
        return cluster.with(c -> c.serviceProxy(ServiceProxy.none())
                .kubeadm(k -> k.withoutKubeProxyFields(k.kubeProxy().keySet())));
    }

    /** The controller stays the user's: kha has no manifest of it. */
    private static Cluster withCloud(Cluster cluster, FoundCluster found) {
        var flags = cluster.kubeadm().extraArgs(Component.KUBELET);
        if (!CloudFlags.EXTERNAL.equals(flags.get(CloudFlags.PROVIDER))) {
            return cluster;
        }
        var cloud = provider(found);
        return cluster.with(c -> c.cloudProvider(cloud)
                .kubeadm(k -> k.withoutExtraArgs(Component.KUBELET, List.of(CloudFlags.PROVIDER))));
    }

    private static CloudProvider provider(FoundCluster found) {
        var cloud = CloudProvider.external();
        for (var node : found.nodes()) {
            var id = asText(node.at("/spec/providerID"));
            cloud = id.isEmpty() ? cloud : cloud.providerId(asText(node.at("/metadata/name")), id);
        }
        return cloud;
    }
}
