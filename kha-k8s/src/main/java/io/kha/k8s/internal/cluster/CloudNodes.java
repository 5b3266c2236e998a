package io.kha.k8s.internal.cluster;

import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;

/** {@code cloud/nodes}: the cloud's controller has initialized each node, and each has the provider id of the definition. */
final class CloudNodes extends ApiCheck {
    CloudNodes() {
        super("cloud/nodes", cluster -> cluster.cloudProvider().isPresent(), NodesReady.NODES);
    }

    @Override
    public boolean needsControlPlane() {
        return false;
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cloud = fleet.cluster().cloudProvider().orElseThrow();
        NodesAsDefined.nodes(api, fleet.cluster()).forEach((host, node) -> {
            var has = node.text("spec", "providerID");
            var wanted = cloud.providerIds().getOrDefault(host.name(), has);
            if (InitializedNodes.isWaiting(node.node())) {
                findings.error(
                        host.name(),
                        "no cloud-controller-manager has initialized the node, so it has the taint "
                                + InitializedNodes.TAINT + " and accepts no ordinary pods",
                        Remedies.of(
                                cloud.controller().isPresent()
                                                || cloud.controllerChart().isPresent()
                                        ? Remedy.APPLY
                                                .as("apply the definition")
                                                .or("if the controller runs,")
                                        : Remedies.of("install the cloud controller manager")
                                                .orAfter(", ", "or give its manifest to the definition's cloudProvider")
                                                .or("if it runs,"),
                                " its log says why it does not find the machine"));
            } else if (!has.equals(wanted)) {
                findings.error(
                        Kind.DIFFERS,
                        host.name(),
                        "the node has " + (has.isEmpty() ? "no provider id" : "the provider id " + has)
                                + ", but the definition has " + wanted,
                        Remedies.of("correct the definition")
                                .or(
                                        "or if it is right, reset the host with ",
                                        Remedy.RESET_HOSTS.on(host),
                                        Remedy.APPLY.as(" and apply"),
                                        ", because a node keeps its id"));
            }
        });
    }
}
