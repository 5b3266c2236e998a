package io.kha.internal.nodes;

import io.kha.Binaries;
import io.kha.Cluster;
import java.util.List;

/** The image of CoreDNS in a cluster from binaries. */
public final class DnsImage {
    private DnsImage() {}

    /**
     * Newer versions need EndpointSlices of v1, which Kubernetes has from 1.21 on. Mirrors have the image without its folder, where kubeadm
     * looks for it.
     */
    public static String of(Cluster cluster) {
        var slices = cluster.kubernetes().atLeast(1, 21);
        var repository = cluster.images()
                .repository()
                .filter(r -> !List.of("registry.k8s.io", "k8s.gcr.io").contains(r))
                .orElse(slices ? "registry.k8s.io/coredns" : "registry.k8s.io");
        return cluster.binaries()
                .flatMap(Binaries::dnsImage)
                .orElse(repository + (slices ? "/coredns:v1.12.1" : "/coredns:1.7.0"));
    }
}
