package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.nodes.DnsImage;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.util.LineEndings;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Yamls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The objects that kubeadm would make, for a cluster from binaries: the apiserver's rights on kubelets, and CoreDNS. */
final class Addons {
    private Addons() {}

    static boolean hasDns(Cluster cluster) {
        return SystemAddon.DNS.isWanted(cluster);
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
                                .replace("${image}", DnsImage.of(cluster));
    }

    /** The binding that gives administrators' kubeconfigs their rights. */
    static String administrators() {
        return text("administrators.yaml");
    }

    /** The ConfigMap of CoreDNS, with kubeadm's Corefile. */
    static Doc dnsConfig(Cluster cluster) {
        return Yamls.readAll(text("coredns.yaml").replace("${domain}", cluster.dnsDomain())).stream()
                .filter(object -> object.text("kind").equals("ConfigMap"))
                .findFirst()
                .orElseThrow();
    }

    private static String text(String name) {
        try (var in = Objects.requireNonNull(Addons.class.getResourceAsStream(name), name)) {
            return LineEndings.toLf(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
