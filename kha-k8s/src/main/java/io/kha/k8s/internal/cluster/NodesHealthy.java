package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.client.Wait;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code nodes/healthy}: every host is a Ready node that takes pods, with a kubelet of the version, and there are no others. */
final class NodesHealthy extends ApiCheck {
    /** The conditions under which a kubelet evicts pods, with their remedies. */
    private static final Map<String, String> PRESSURE = Map.of(
            "DiskPressure", "make room on the disks of the kubelet and the container runtime",
            "MemoryPressure", "give the host more memory, or set memory limits for its pods",
            "PIDPressure", "stop whatever starts so many processes on the host, or set podPidsLimit for the kubelet");

    /** Those that a node has. */
    static List<String> pressure(Doc node) {
        return PRESSURE.keySet().stream().filter(node::is).sorted().toList();
    }

    private static String repair(Doc node) {
        return node.text("metadata", "annotations", NodeRoles.REPAIR);
    }

    NodesHealthy() {
        super("nodes/healthy", NodesReady.NODES);
    }

    @Override
    List<Read<?>> ofNodes(Cluster cluster) {
        return List.of(KubeletSkew.ADOPTED);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var nodes = NodesAsDefined.nodes(api, cluster);
        for (var host : NodesReady.nodes(cluster)) {
            var node = nodes.get(host);
            if (cluster.outForRepair().contains(host)) {
                if (node != null
                        && !(node.text("spec", "unschedulable").equals("true")
                                && repair(node).equals(NodeRoles.DRAINED))) {
                    findings.warning(
                            Kind.DIFFERS,
                            "",
                            host + " is out for repair, but has not been drained",
                            Remedy.APPLY.as("apply the definition before you switch the host off"));
                }
                continue;
            }
            if (node == null) {
                findings.error(
                        Kind.NO_NODE, host.name(), "the host is not a node of the cluster", NodesReady.join(host));
                continue;
            }
            if (!node.is("Ready")) {
                var seen = Wait.observation(node, "Ready");
                findings.error(
                        host.name(),
                        seen,
                        Remedies.of("install a CNI plugin, because the definition has none")
                                .or("if one is installed, ")
                                .when(!ApiRecipe.hasNetwork(cluster) && seen.contains("network not ready"))
                                .and("read the kubelet's log on the host with ")
                                .and(Remedies.inspect(host, "journalctl -u kubelet")));
            }
            for (var condition : pressure(node)) {
                findings.error(
                        host.name(),
                        "the node has " + condition + ", so it evicts pods and accepts no new ones",
                        Remedies.of(
                                Objects.requireNonNull(PRESSURE.get(condition)),
                                Remedies.of(" (", Remedies.inspect(host, "df -h; df -i"), " on the host)")
                                        .when(condition.equals("DiskPressure")),
                                ", then wait a few minutes for the kubelet to clear the condition"));
            }
            var version = node.text("status", "nodeInfo", "kubeletVersion");
            if (!KubeletSkew.isAccepted(version, host, fleet)) {
                findings.error(
                        Kind.DIFFERS,
                        host.name(),
                        NodesReady.otherVersion(version, cluster),
                        NodesReady.remedy(host, version, api, cluster));
            }
            if (node.text("spec", "unschedulable").equals("true")) {
                findings.warning(
                        host.name(),
                        "the node is cordoned, so it accepts no new pods",
                        repair(node).isEmpty()
                                ? Remedies.of("run ", Remedies.command(List.of(), "kubectl uncordon " + host.name()))
                                : Remedy.APPLY.as("apply the definition, which returns the repaired host to service"));
            }
        }
        DaemonSets.stalled(api, findings);
        var known = NodesReady.nodes(cluster).stream()
                .flatMap(host -> Stream.of(host.name(), host.address()))
                .collect(Collectors.toSet());
        var others = Doc.list(api, NodesReady.NODES).stream()
                .filter(node -> !known.contains(node.name())
                        && node.at("status", "addresses").items().stream()
                                .noneMatch(a -> known.contains(a.text("address"))))
                .map(Doc::name)
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
        for (var host : cluster.leaving()) {
            if (others.remove(host.name())) {
                findings.warning(
                        Kind.DIFFERS,
                        "",
                        host + " is leaving, but is still a node or has come back",
                        Remedy.APPLY.as("apply a plan, which removes the node and resets the host"));
            }
        }
        if (!others.isEmpty()) {
            var addresses = new TreeMap<String, String>();
            others.forEach(name -> addresses.put(name, ""));
            Doc.list(api, NodesReady.NODES)
                    .forEach(node -> node.at("status", "addresses").items().stream()
                            .filter(it -> it.text("type").equals("InternalIP"))
                            .forEach(it -> addresses.replace(node.name(), "", it.text("address"))));
            findings.warning(
                    "",
                    "the definition does not name these nodes of the cluster: " + String.join(", ", others),
                    Remedies.of("add them to the definition")
                            .orAfter(
                                    ", ",
                                    "or name them in ",
                                    Remedy.LEAVING.on(addresses),
                                    "; nodes that joined with a join command from kha need not be listed"));
        }
    }
}
