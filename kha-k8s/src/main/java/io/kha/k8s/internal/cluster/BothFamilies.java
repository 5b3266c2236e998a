package io.kha.k8s.internal.cluster;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import java.util.List;

/** {@code network/families}: in a dual stack, each node has its second address, and Kubernetes' own pods have an address of each family. */
final class BothFamilies extends ApiCheck {

    BothFamilies() {
        super("network/families", cluster -> cluster.dualStack().isPresent(), NodesReady.NODES, Pods.PATH);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var dual = cluster.dualStack().orElseThrow();
        NodesAsDefined.nodes(api, cluster).forEach((host, node) -> {
            var second = dual.addressOf(host).orElseThrow();
            var addresses = NodesAsDefined.addresses(node);
            if (!cluster.node(host).kubeletArgs().containsKey("node-ip")
                    && !addresses.isEmpty()
                    && !addresses.contains(second)) {
                findings.error(
                        Kind.DIFFERS,
                        host.name(),
                        "the node lacks its second address " + second + "; it has " + String.join(", ", addresses),
                        Remedy.APPLY
                                .as("apply the definition")
                                .or(
                                        "if the plan has no changes, start the kubelet with --node-ip=",
                                        host.address(),
                                        ",",
                                        second));
            }
        });
        for (var pod : Pods.of(api).all()) {
            var addresses = pod.at("status", "podIPs").items().stream()
                    .map(ip -> ip.text("ip"))
                    .toList();
            if (addresses.size() == 1
                    && Pods.ready(pod)
                    && !pod.text("spec", "hostNetwork").equals("true")) {
                findings.error(
                        pod.text("spec", "nodeName"),
                        "the pod " + pod.name() + " has only the address " + addresses.getFirst()
                                + ", but the cluster has IPv4 and IPv6",
                        Remedies.of(
                                Remedies.manual("turn on both IP families in the pod network, then run "),
                                Remedies.command(List.of(), "kubectl -n kube-system delete pod " + pod.name())));
            }
        }
    }
}
