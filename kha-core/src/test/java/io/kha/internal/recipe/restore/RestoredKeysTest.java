package io.kha.internal.recipe.restore;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kubeadm;
import io.kha.Programs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the files of a backup may be written. */
class RestoredKeysTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                    .kubeadm(k -> k.extraVolumes(
                            Kubeadm.Component.APISERVER, List.of(new Kubeadm.Volume("/srv/keys/", "/keys", true)))));

    @ParameterizedTest
    @ValueSource(strings = {"/etc/kubernetes/pki/ca.key", "/etc/kubernetes/pki/secrets.yaml", "/srv/keys/secrets.yaml"})
    void aFileOfTheClusterIsPlaced(String path) {
        assertTrue(RestoredKeys.isPlaced(path, cluster));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/root/.ssh/authorized_keys",
                "/etc/kubernetes/../shadow",
                "/etc/kubernetes/manifests/pod.yaml",
                "/etc/kubernetes/./manifests/pod.yaml",
                "/etc/kubernetes//manifests/pod.yaml",
                "/srv/keys-of-others/a",
                "etc/kubernetes/a",
                "/etc/kubernetes/a\nb"
            })
    void anyOtherIsNot(String path) {
        assertFalse(RestoredKeys.isPlaced(path, cluster));
    }
}
