package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code network/ports}: no pod has a port of the endpoint or the control plane, whoever has made it. */
final class PortsLeftFree extends ApiCheck {
    /** Every node serves its kubelet's port, and no selector tells pods with a hostPort. */
    static final String PODS =
            "/api/v1/pods?fieldSelector=status.phase%21%3DSucceeded,status.phase%21%3DFailed,spec.nodeName%21%3D";

    PortsLeftFree() {
        super(ServedPorts.CHECK, PODS);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var nodes = Stream.concat(fleet.cluster().masters().stream(), fleet.cluster().workers().stream())
                .collect(Collectors.toMap(Host::name, node -> node));
        for (var pod : Doc.list(api, PODS)) {
            var node = nodes.get(pod.text("spec", "nodeName"));
            if (node == null || pod.has("metadata", "annotations", "kubernetes.io/config.mirror")) {
                continue;
            }
            var name = "the pod " + pod.text("metadata", "namespace") + "/" + pod.name();
            boolean ofHost = pod.text("spec", "hostNetwork").equals("true");
            taken(pod, ofHost, node, fleet.cluster()).ifPresent(port -> {
                if (ofHost) {
                    findings.warning(
                            node.name(),
                            name + " uses hostNetwork and " + port + ", so one of the two will fail to listen",
                            ServedPorts.REMEDY);
                } else {
                    findings.error(
                            node.name(),
                            name + " has " + port + " as a hostPort, and intercepts the connections to that port",
                            Remedies.of(ServedPorts.REMEDY)
                                    .or("if the pod stays because its node has lost the API, run ")
                                    .and(Remedies.command(
                                            node, "iptables -t nat -F CNI-HOSTPORT-DNAT && systemctl restart kubelet"))
                                    .and(Remedies.manual(" there, and delete the node's other pods with a hostPort")
                                            .on(node)));
                }
            });
        }
    }

    private static Optional<String> taken(Doc pod, boolean ofHost, Host node, Cluster cluster) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> pod.at("spec", list).items().stream())
                .flatMap(container -> container.at("ports").items().stream())
                .filter(port -> List.of("", "TCP").contains(port.text("protocol")))
                .flatMap(port -> ServedPorts.named(
                        port.number(ofHost ? "containerPort" : "hostPort"), port.text("hostIP"), ofHost, node, cluster)
                        .stream())
                .findFirst();
    }
}
