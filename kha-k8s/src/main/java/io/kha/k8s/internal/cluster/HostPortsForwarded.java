package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.nodes.HostPortRules;
import io.kha.internal.nodes.RunningPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** {@code network/host-ports}: the host ports of ready pods have their NAT rules. A replacement of kube-proxy may serve them by eBPF. */
final class HostPortsForwarded extends ApiCheck {
    HostPortsForwarded() {
        super("network/host-ports", cluster -> cluster.serviceProxy().isKubeProxy(), PortsLeftFree.PODS);
    }

    @Override
    List<Read<?>> ofNodes(Cluster cluster) {
        return List.of(HostPortRules.READ);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var pods = new Pods(Doc.list(api, PortsLeftFree.PODS).stream()
                .filter(pod -> Pods.ready(pod) && hostPorts(pod).findAny().isPresent())
                .filter(pod -> !pod.text("spec", "hostNetwork").equals("true"))
                .toList());
        for (var node : fleet.answering(NodesReady.nodes(fleet.cluster()))) {
            for (var pod : pods.on(node.name()).all()) {
                HostPortRules.of(fleet.seen(node).get(HostPortRules.READ))
                        .filter(rules ->
                                rules.covers(Doc.instant(pod.condition("Ready").text("lastTransitionTime"))))
                        .ifPresent(rules -> compare(pod, rules, findings));
            }
        }
    }

    private static void compare(Doc pod, HostPortRules rules, Findings findings) {
        var dead = hostPorts(pod)
                .filter(port -> !rules.has(port.text("protocol"), port.number("hostPort")))
                .map(port -> port.number("hostPort") + "/" + port.text("protocol"))
                .toList();
        if (!dead.isEmpty()) {
            var namespace = pod.text("metadata", "namespace");
            findings.error(
                    pod.text("spec", "nodeName"),
                    "the pod " + namespace + "/" + pod.name() + " has no NAT rule for its hostPort "
                            + String.join(", ", dead) + ", as after a firewall reload that flushes all rules",
                    pod.has("metadata", "annotations", RunningPods.HASH)
                            ? Remedies.of(
                                    "move this static pod's manifest out of the manifests directory until the pod has stopped, then move it back")
                            : Remedies.of(
                                    "recreate the pod with ",
                                    Remedies.command(
                                            List.of(), "kubectl -n " + namespace + " delete pod " + pod.name())));
        }
    }

    private static Stream<Doc> hostPorts(Doc pod) {
        return pod.at("spec", "containers").items().stream()
                .flatMap(container -> container.at("ports").items().stream())
                .filter(port -> port.number("hostPort") > 0);
    }
}
