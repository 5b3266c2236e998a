package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.ServiceProxy;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.render.CloudFlags;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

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
        var fields = new LinkedHashMap<>(cluster.kubeadm().kubelet());
        if (!fields.entrySet().containsAll(KubeletServing.fields().entrySet())) {
            return cluster;
        }
        fields.keySet().removeAll(KubeletServing.fields().keySet());
        var flags = new TreeMap<>(cluster.kubeadm().extraArgs(Component.APISERVER));
        flags.remove(KubeletServing.FLAG, KubeletServing.authority(cluster));
        return cluster.with(c -> c.pki(p -> p.kubeletServingCertificates(true))
                .kubeadm(k -> k.kubelet(fields).extraArgs(Component.APISERVER, flags)));
    }

    private static Cluster withoutKubeProxy(Cluster cluster) {
        return cluster.with(c -> c.serviceProxy(ServiceProxy.none()).kubeadm(k -> k.kubeProxy(Map.of())));
    }

    /** The controller stays the user's: kha has no manifest of it. */
    private static Cluster withCloud(Cluster cluster, FoundCluster found) {
        var flags = new TreeMap<>(cluster.kubeadm().extraArgs(Component.KUBELET));
        if (!flags.remove(CloudFlags.PROVIDER, CloudFlags.EXTERNAL)) {
            return cluster;
        }
        var cloud = provider(found);
        return cluster.with(c -> c.cloudProvider(cloud).kubeadm(k -> k.extraArgs(Component.KUBELET, flags)));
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
