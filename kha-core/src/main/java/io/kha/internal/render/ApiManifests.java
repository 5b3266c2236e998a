package io.kha.internal.render;

import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.internal.model.EndpointPlaced;
import io.kha.internal.model.PodSubnetPlaced;

/** The manifests that kha applies through the Kubernetes API, with the cluster's addresses in place of their placeholders. */
public final class ApiManifests {
    private ApiManifests() {}

    /** Returns the Kubernetes objects of the network that kha installs, as YAML documents; empty if kha installs none. */
    public static String network(Cluster cluster) {
        return cluster.network()
                .manifest()
                .map(given -> placed(given, cluster))
                .orElseGet(() -> Flannel.inPods(cluster) ? Flannel.manifest(cluster) : "");
    }

    /** Returns the Kubernetes objects of an add-on, as YAML documents. Those of the pod network have the cluster's addresses. */
    public static String addon(Manifests addon, Cluster cluster) {
        return cluster.network().addons().contains(addon) ? placed(addon.text(), cluster) : addon.text();
    }

    private static String placed(String manifest, Cluster cluster) {
        return EndpointPlaced.in(PodSubnetPlaced.in(manifest, cluster.network()).text(), cluster.endpoint());
    }

    /** Returns the Kubernetes objects of the cloud provider's controller, as YAML documents; empty if kha installs none. */
    public static String cloudController(Cluster cluster) {
        return EndpointPlaced.in(
                cluster.cloudProvider().flatMap(CloudProvider::controller).orElse(""), cluster.endpoint());
    }
}
