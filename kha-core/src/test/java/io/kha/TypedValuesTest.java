package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.releases.AptPackages;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Values as people type and paste them. */
class TypedValuesTest {
    private static Cluster cluster(Consumer<Cluster.Builder> change) {
        return Cluster.of(
                "one",
                c -> change.accept(c.kubernetes("1.36.2")
                        .masters("10.0.0.11")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present())));
    }

    @Test
    void blanksAroundAValueAreNoPartOfIt() {
        var typed = cluster(c -> c.kubernetes("1.36.2 \n")
                .masters(" 10.0.0.11 ")
                .workers(Host.of(" w1", "10.0.0.12\t"))
                .serviceSubnet(" 10.96.0.0/12")
                .dnsDomain("cluster.local ")
                .network(Cni.bridge(" 10.244.0.0/16 "))
                .endpoint(Endpoint.existing(" 10.0.0.11 ", 6443)));
        var meant = cluster(c -> c.workers(Host.of("w1", "10.0.0.12")).endpoint(Endpoint.existing("10.0.0.11", 6443)));
        assertEquals(meant, typed);
        assertEquals("ip-10-0-0-11", typed.masters().getFirst().name());
    }

    @Test
    void aPathOrTheNameOfAnImageHasNoBlanksAroundNorASlashAtItsEnd() {
        var images = Images.pulled().repository("registry.example.org/k8s/ ");
        assertEquals("registry.example.org/k8s", images.repository().orElseThrow());
        var etcd = Etcd.external().dataDir("/mnt/etcd/\n").image(" r.example.org/etcd:v3.5.36");
        assertEquals("/mnt/etcd", etcd.dataDir());
        assertEquals("r.example.org/etcd:v3.5.36", etcd.image().orElseThrow());
        assertEquals("/", Etcd.external().dataDir("/").dataDir(), "refused as what it is");
    }

    @Test
    void equalNumbersOfAnyTypeAreEqual() {
        var fields =
                Map.of("maxPods", 200L, "registryPullQPS", (short) 5, "share", new BigDecimal("1.5"), "other", 1.5f);
        var cluster = cluster(c -> c.kubeadm(k -> k.kubelet(fields)));
        assertEquals(
                Map.of("maxPods", 200, "registryPullQPS", 5, "share", 1.5, "other", 1.5),
                cluster.kubeadm().kubelet());
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @Test
    void numbersThatYamlCannotWriteAreRefused() {
        var thrown = assertThrows(
                IllegalArgumentException.class,
                () -> cluster(c -> c.kubeadm(k -> k.kubelet(Map.of("share", Double.NaN)))));
        assertTrue(thrown.getMessage().contains("share: NaN is not a number"), thrown.getMessage());
    }

    @Test
    void namesOfDnsAndSchemesAreTheSameInCapitals() {
        var typed = cluster(c -> c.endpoint(Endpoint.existing("LB.example.org", 6443))
                .dnsDomain("Cluster.Local")
                .kubeadm(k -> k.certSans("API.example.org")));
        assertEquals("lb.example.org:6443", typed.endpoint().hostPort());
        assertEquals("cluster.local", typed.dnsDomain());
        assertEquals("[api.example.org]", typed.kubeadm().certSans().toString());
        var apt = Programs.apt(a -> a.uri("HTTPS://mirror.example.org/k8s/ "));
        assertEquals("https://mirror.example.org/k8s/", apt.uri().orElseThrow());
        cluster(c -> c.programs(apt));
    }

    @Test
    void aPackagesVersionWithoutARevisionIsThatOfAnyRevision() {
        var version = Version.parse("1.36.2");
        assertEquals("1.36.2-*", AptPackages.version(Programs.apt(), version));
        assertEquals("1.36.2-*", AptPackages.version(Programs.apt(a -> a.version("1.36.2")), version));
        assertEquals("1.36.2-1.1", AptPackages.version(Programs.apt(a -> a.version("1.36.2-1.1")), version));
        assertEquals("1.36.*", AptPackages.version(Programs.apt(a -> a.version("1.36.*")), version));
    }

    @Test
    void aPackagesVersionIsNotThatOfKubernetes() {
        var thrown = assertThrows(InvalidClusterException.class, () -> cluster(c -> c.kubernetes("1.36.2-1.1")));
        assertTrue(thrown.getMessage().contains("\"1.36.2-1.1\" is a package version"), thrown.getMessage());
        assertEquals(
                "1.37.0-rc.1",
                cluster(c -> c.kubernetes("v1.37.0-rc.1")).kubernetes().toString());
    }
}
