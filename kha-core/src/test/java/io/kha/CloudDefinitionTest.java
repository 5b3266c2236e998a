package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Definitions with a cloud provider, without kube-proxy, or with paths for several architectures. */
class CloudDefinitionTest {
    private static final String MANIFEST =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: b}, data: {pods: \"{podSubnet}\"}}\n";
    private static final Cluster PLAIN = Cluster.of(
            "one",
            c -> c.kubernetes("1.34.3")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.present()));

    private static void refused(Consumer<Cluster.Builder> change, String... words) {
        var errors = assertThrows(InvalidClusterException.class, () -> PLAIN.with(change)).problems().stream()
                .filter(Diagnostic::isError)
                .toList();
        assertEquals(words.length, errors.size(), errors::toString);
        List.of(words).forEach(word -> assertTrue(errors.toString().contains(word), errors::toString));
    }

    @Test
    void bothAreReadAndWritten() {
        var text = Definition.toYaml(PLAIN.with(c -> c.network(Cni.none("10.244.0.0/16"))));
        var read = Definition.parse(text + "serviceProxy: none\ncloudProvider: external\n");
        assertEquals(ServiceProxy.none(), read.serviceProxy());
        assertEquals(CloudProvider.external(), read.cloudProvider().orElseThrow());
        var full = read.with(c -> c.cloudProvider(
                CloudProvider.external().providerId("w1", "aws:///a/i-1").controller(MANIFEST)));
        assertEquals(full, Definition.parse(Definition.toYaml(full)));
    }

    @Test
    void withoutKubeProxyAnotherProgramHasToServe() {
        refused(
                c -> c.serviceProxy(ServiceProxy.none())
                        .kubernetes("1.18.20")
                        .kubeadm(k -> k.kubeProxy(Map.of("mode", "ipvs"))),
                "the bridge network does not replace kube-proxy",
                "no kube-proxy to apply these fields to",
                "kubeadm before 1.19");
        var warnings = PLAIN.with(
                        c -> c.serviceProxy(ServiceProxy.none()).network(Cni.manifest("10.244.0.0/16", MANIFEST)))
                .warnings();
        assertTrue(warnings.toString().contains("{endpointHost}"), warnings::toString);
    }

    @Test
    void aControllerHasToFindEachMachine() {
        var cloud = CloudProvider.external()
                .controller(Path.of("/no/such/file"))
                .providerId("m1", "a://1")
                .providerId("w1", "a://1")
                .providerId("w2", "a b $c");
        refused(
                c -> c.cloudProvider(cloud)
                        .workers(Host.of("w1", "10.0.0.11"), Host.of("10.0.0.12"))
                        .pools(Pool.masters().kubeletArgs(Map.of("provider-id", "a://2")))
                        .kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("cloud-provider", "external"))),
                "cloudProvider.controller",
                "sets the flag cloud-provider already",
                "remove these settings from the pool",
                "m1 has the same id",
                "no master or worker has the name \"w2\"",
                "is not a provider id",
                "named after their addresses: ip-10-0-0-12");
    }

    @Test
    void aHostWithADnsNameNeedsNoId() {
        var cluster = PLAIN.with(c -> c.cloudProvider(CloudProvider.external()).workers("w1.example.org"));
        assertEquals(List.of(), cluster.warnings());
    }

    @Test
    void aPathWithAPlaceholderNeedsOneArchitectureAtLeast() {
        refused(
                c -> c.programs(Programs.archive(Path.of("/no/such-{arch}.tar.gz"))),
                "\"/no/such-{arch}.tar.gz\" is not a file");
    }
}
