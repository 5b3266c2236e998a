package io.kha.internal.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.internal.releases.Release;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeadmImagesTest {
    /** The header of a program for a processor that no JVM has, and strings of kubeadm 1.33.4 with their neighbours. */
    private static final String KUBEADM = "\177ELF\2\1" + "\0".repeat(12) + "\1\0" + " ".repeat((1 << 20) - 50)
            + "GetActionregistry.k8s.io/coredns/coredns:v1.12.0[kubelet-s peMeta3.5.21-0v%d.%d GWINCH3.5.11-0Hostna";

    @Test
    void aKubeadmThatDoesNotRunHereIsSearched(@TempDir Path folder) throws Exception {
        var program = List.of(Files.writeString(folder.resolve("kubeadm"), KUBEADM, StandardCharsets.ISO_8859_1));
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.33.4")
                        .masters("10.0.0.11")
                        .etcd(Etcd.stacked())
                        .network(Cni.bridge("10.244.0.0/16")));
        assertEquals(
                List.of(
                        "registry.k8s.io/kube-apiserver:v1.33.4",
                        "registry.k8s.io/kube-controller-manager:v1.33.4",
                        "registry.k8s.io/kube-scheduler:v1.33.4",
                        "registry.k8s.io/kube-proxy:v1.33.4",
                        "registry.k8s.io/pause:3.10",
                        "registry.k8s.io/coredns/coredns:v1.12.0",
                        "registry.k8s.io/etcd:3.5.21-0"),
                KubeadmImages.of(cluster, program, folder));
        var own = cluster.with(c -> c.etcd(Etcd.external()).images(i -> i.repository("example.org/k8s")));
        var names = KubeadmImages.of(own, program, folder);
        assertEquals(
                List.of("example.org/k8s/pause:3.10", "example.org/k8s/coredns:v1.12.0"),
                names.subList(4, names.size()));

        // A release that kha does not know may have a newer minor version of etcd.
        Files.writeString(program.getFirst(), KUBEADM + "3.7.9-0 3.20.1-0", StandardCharsets.ISO_8859_1);
        var later = cluster.with(c -> c.kubernetes("1." + (Release.NEWEST + 1) + ".0"));
        assertEquals(
                "registry.k8s.io/etcd:3.20.1-0",
                KubeadmImages.of(later, program, folder).getLast());
    }
}
