package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a definition refuses of a proxy on every node. */
class NodeProxyDefinitionTest {
    private static List<String> refusals(NodeProxy proxy) {
        return assertThrows(
                        InvalidClusterException.class,
                        () -> Cluster.of(
                                "prod",
                                c -> c.kubernetes("1.34.2")
                                        .masters("10.0.0.1")
                                        .workers("10.0.0.2")
                                        .endpoint(proxy)
                                        .network(Cni.bridge("10.244.0.0/16"))
                                        .programs(Programs.present())))
                .problems()
                .stream()
                .filter(Diagnostic::isError)
                .map(Diagnostic::what)
                .toList();
    }

    @Test
    void theApiserversPortAndAContainerWithoutDockerAreRefusedTogether() {
        assertEquals(
                List.of(
                        "nginx in a container needs Docker, but the runtime is containerd",
                        "port 6443 is used by kube-apiserver and nginx on ip-10-0-0-1"),
                refusals(Endpoint.nodeProxy().port(6443).nginx(Nginx::container)).stream()
                        .sorted()
                        .toList());
    }

    @Test
    void aPortMustBeFreeOnWorkersToo() {
        assertEquals(
                List.of("port 10250 is used by nginx and kubelet on ip-10-0-0-1, ip-10-0-0-2"),
                refusals(Endpoint.nodeProxy().port(10250)));
    }
}
