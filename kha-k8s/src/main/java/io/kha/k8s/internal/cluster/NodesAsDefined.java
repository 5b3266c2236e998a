package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code nodes/defined}: each node has its host's address and role, and no drain still waits for what it evicted. */
final class NodesAsDefined extends ApiCheck {

    private static final String RUNS_PODS = "io.kha/runs-pods";

    NodesAsDefined() {
        super("nodes/defined", NodesReady.NODES);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var nodes = nodes(api, cluster);
        nodes.forEach((host, node) -> {
            var master = cluster.masters().contains(host);
            if (hasOtherAddress(node, host, cluster)) {
                findings.error(
                        Kind.DIFFERS,
                        host.name(),
                        "the node has the address " + String.join(", ", addresses(node)) + ", but the definition has "
                                + host.address(),
                        master
                                ? Remedies.of(
                                                "if the master has both addresses, start its kubelet with --node-ip=",
                                                host.address())
                                        .or("otherwise give the master its former address again")
                                        .orAfter(", ", "or replace it (a master cannot move to another address)")
                                : Remedy.APPLY
                                        .as("apply the definition")
                                        .or(
                                                "if the plan has no changes, start the kubelet with --node-ip=",
                                                host.address()));
            }
            var roles = NodeRoles.KEYS.stream()
                    .filter(node.at("metadata", "labels").texts()::containsKey)
                    .toList();
            if (master && roles.isEmpty()) {
                findings.error(
                        host.name(),
                        "the master's node lacks the label "
                                + NodeRoles.masterLabel(cluster.kubernetes())
                                + (isTainted(node) || cluster.mastersRunPods()
                                        ? ""
                                        : " and the taint, so it accepts ordinary pods"),
                        Remedy.APPLY.as("apply the definition, which gives the node its role again"));
            } else if (master) {
                taint(node, cluster, findings);
            } else if (!roles.isEmpty()) {
                findings.warning(
                        host.name(),
                        "the worker's node has the label of a master",
                        Remedies.of(
                                "run ",
                                Remedies.command(
                                        List.of(),
                                        "kubectl label node " + host + " " + String.join("- ", roles) + "-")));
            }
        });
        if (nodes.values().stream()
                .anyMatch(node -> !node.text("metadata", "annotations", NodeRoles.READY_BEFORE)
                        .isEmpty())) {
            findings.warning(
                    "",
                    "an apply that drains nodes has not finished, so evicted pods may be missing",
                    Retry.after(
                            "if it has stopped, plan again: the plan's diff names the nodes and gates (the maintenance checks around each drain) that remain, and the workloads that are less ready than before"));
        }
    }

    /** Only a warning, and none without workers: users remove the taint on purpose, and no apply puts it back. */
    private static void taint(Doc node, Cluster cluster, Findings findings) {
        if (!isTainted(node)
                && !cluster.mastersRunPods()
                && !cluster.workers().isEmpty()
                && !node.text("metadata", "annotations", RUNS_PODS).equals("true")) {
            findings.warning(
                    node.name(),
                    "the master's node has no taint, so it accepts ordinary pods",
                    Remedies.of(
                                    "run ",
                                    Remedies.command(
                                            List.of(),
                                            "kubectl taint node " + node.name() + " "
                                                    + NodeRoles.masterTaint(cluster.kubernetes())
                                                    + ":NoSchedule"))
                            .or(
                                    "or, to allow pods on all masters, set mastersRunPods in the definition",
                                    Remedies.set("mastersRunPods", true))
                            .or(
                                    "or, to allow pods on this master only, run ",
                                    Remedies.command(
                                            List.of(),
                                            "kubectl annotate node " + node.name() + " " + RUNS_PODS + "=true")));
        }
    }

    /** Whether a taint other than Kubernetes' passing ones keeps pods away. */
    private static boolean isTainted(Doc node) {
        return node.at("spec", "taints").items().stream()
                .anyMatch(taint -> !taint.text("key").startsWith("node.kubernetes.io/")
                        && !taint.text("key").equals(InitializedNodes.TAINT));
    }

    /** The nodes that the definition's hosts have. */
    static Map<Host, Doc> nodes(Seen api, Cluster cluster) {
        var byName = Doc.list(api, NodesReady.NODES).stream()
                .collect(Collectors.toMap(Doc::name, node -> node, (a, _) -> a));
        var nodes = new LinkedHashMap<Host, Doc>();
        NodesReady.nodes(cluster)
                .forEach(host -> Optional.ofNullable(byName.get(host.name())).ifPresent(node -> nodes.put(host, node)));
        return nodes;
    }

    /** The hosts whose pods are worth a finding. That a host has no Node, or is off, is told once by other checks. */
    static List<Host> withPods(Seen api, Fleet fleet) {
        return nodes(api, fleet.cluster()).entrySet().stream()
                .filter(node -> fleet.answers(node.getKey()) || node.getValue().is("Ready"))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** False if the definition lets kubelets or a cloud choose the address. Both sides write an address in its canonical form. */
    static boolean hasOtherAddress(Doc node, Host host, Cluster cluster) {
        var flags = cluster.node(host).kubeletArgs();
        var addresses = addresses(node);
        return !flags.containsKey("node-ip")
                && !flags.containsKey("cloud-provider")
                && cluster.cloudProvider().isEmpty()
                && !addresses.isEmpty()
                && !addresses.contains(host.address());
    }

    static List<String> addresses(Doc node) {
        return node.at("status", "addresses").items().stream()
                .filter(address -> address.text("type").equals("InternalIP"))
                .map(address -> address.text("address"))
                .toList();
    }
}
