package io.kha.k8s.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.internal.render.ApiManifests;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Decision;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Networks from a manifest use the nodes' addresses of the definition, unless the manifest or the running network has its own way. */
class NetworkManifestTest {
    private static final String DAEMON_SET = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: network, namespace: kube-system}
            spec: {template: {spec: {containers: [%s]}}}
            """;
    private static final String CALICO =
            DAEMON_SET.formatted("{name: calico-node, env: [{name: IP, value: autodetect}]}");
    private static final String OPERATOR = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: installations.operator.tigera.io}
            spec:
              group: operator.tigera.io
              scope: Cluster
              names: {kind: Installation, plural: installations}
              versions: [{schema: {enum: [NodeInternalIP]}}]
            ---
            apiVersion: operator.tigera.io/v1
            kind: Installation
            metadata: {name: default}
            spec: {calicoNetwork: {ipPools: [{cidr: 192.168.0.0/16}]}}
            """;
    private final Manifest step = new Manifest(StepId.NETWORK_MANIFEST, "the network", ApiManifests::network);

    private static Cluster cluster(String manifest) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                        .network(Cni.manifest("10.244.0.0/16", manifest)));
    }

    /** The decision where the cluster has this in place of the manifest's last object; empty for a new cluster. */
    private Decision decision(String manifest, String there) {
        var cluster = cluster(manifest);
        var given = new Given(cluster);
        var objects = Desired.of(ApiManifests.network(cluster));
        objects.forEach(object -> given.absent(object.path()));
        return (there.isEmpty() ? given : given.there(objects.getLast().path(), there)).decide(step);
    }

    private String applied(String manifest, String there) {
        var ops = assertInstanceOf(Decision.Change.class, decision(manifest, there))
                .ops();
        return new String(((Op.Api) ops.getLast()).body().inline(), StandardCharsets.UTF_8);
    }

    @Test
    void aNewNetworkGetsTheAddresses() {
        var variable = "{\"name\":\"KHA_NODE_ADDRESS\",\"valueFrom\":{\"fieldRef\":{\"fieldPath\":\"status.hostIP\"}}}";
        assertTrue(applied(CALICO, "")
                .contains(variable
                        + ",{\"name\":\"IP_AUTODETECTION_METHOD\",\"value\":\"can-reach=$(KHA_NODE_ADDRESS)\"}"));
        assertTrue(
                applied(OPERATOR, "").contains("\"nodeAddressAutodetectionV4\":{\"kubernetes\":\"NodeInternalIP\"}"));
        var flannel = applied(DAEMON_SET.formatted("{name: kube-flannel, args: [--kube-subnet-mgr]}"), "");
        assertTrue(flannel.contains("\"--iface=$(KHA_NODE_ADDRESS)\"") && flannel.contains(variable), flannel);
    }

    @Test
    void aManifestThatChoosesIsAppliedAsItIs() {
        for (var manifest : List.of(
                CALICO.replace("env: [", "env: [{name: IP_AUTODETECTION_METHOD, value: interface=eth1}, "),
                CALICO.replace("autodetect", "''"),
                DAEMON_SET.formatted("{name: kube-flannel, args: [--kube-subnet-mgr, --iface-regex=eth.]}"),
                OPERATOR.replace("{ipPools", "{nodeAddressAutodetectionV4: {interface: eth1}, ipPools"),
                OPERATOR.replace("NodeInternalIP", "other"))) { // an operator that is too old
            var objects = Desired.of(ApiManifests.network(cluster(manifest)));
            assertEquals(objects.getLast().body(), applied(manifest, ""));
        }
    }

    @Test
    void aRunningNetworkKeepsItsWay() {
        var earlier = Desired.of(CALICO).getFirst().body();
        var newer = CALICO.replace("env:", "image: newer, env:");
        assertInstanceOf(Decision.Satisfied.class, decision(CALICO, earlier));
        assertFalse(applied(newer, earlier).contains("can-reach"));
        assertInstanceOf(Decision.Satisfied.class, decision(CALICO, applied(CALICO, "")));
        assertTrue(applied(newer, applied(CALICO, "")).contains("can-reach"));
    }

    @Test
    void calicosOperatorMakesSimulatedNodesReady() {
        var cluster = cluster(
                OPERATOR
                        + "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: tigera-operator, namespace: kube-system}}");
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            assertTrue(kha.plan(cluster).isUpToDate());
        }
    }
}
