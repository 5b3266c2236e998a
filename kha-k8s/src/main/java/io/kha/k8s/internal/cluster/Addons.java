package io.kha.k8s.internal.cluster;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.k8s.internal.client.ApiRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The objects that kubeadm would make, for a cluster from binaries: the apiserver's rights on kubelets, and CoreDNS. */
final class Addons {
    private Addons() {}

    static boolean hasDns(Cluster cluster) {
        return cluster.binaries().map(Binaries::hasDns).orElse(true);
    }

    /** The values are checked names and addresses, without quotes or blanks. */
    static String manifest(Cluster cluster) {
        var rights = text("kubelet-client.yaml");
        var old = !ApiRelease.of(cluster).hasCoreDns(); // see OlderApi
        return !hasDns(cluster)
                ? rights
                : rights + "---\n"
                        + text("coredns.yaml")
                                .replace("${domain}", cluster.dnsDomain())
                                .replace("${address}", cluster.clusterDns())
                                .replace("${deployment}", old ? "kube-dns" : "coredns")
                                .replace("${priority}", old ? "" : "system-cluster-critical")
                                .replace("${image}", image(cluster));
    }

    /** Newer versions need EndpointSlices of v1. Mirrors have the image without its folder, where kubeadm looks for it. */
    private static String image(Cluster cluster) {
        var slices = ApiRelease.of(cluster).hasEndpointSlices();
        var repository = cluster.images()
                .repository()
                .filter(r -> !List.of("registry.k8s.io", "k8s.gcr.io").contains(r))
                .orElse(slices ? "registry.k8s.io/coredns" : "registry.k8s.io");
        return cluster.binaries()
                .flatMap(Binaries::dnsImage)
                .orElse(repository + (slices ? "/coredns:v1.12.1" : "/coredns:1.7.0"));
    }

    private static String text(String name) {
        try (var in = Objects.requireNonNull(Addons.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
