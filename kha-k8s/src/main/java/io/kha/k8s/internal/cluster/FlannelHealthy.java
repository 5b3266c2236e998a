package io.kha.k8s.internal.cluster;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import java.util.List;

/**
 * {@code flannel/healthy}: where flannel is the network, it runs on every node, and has told the others the node's own address: else pods
 * do not reach those of other nodes.
 */
final class FlannelHealthy extends ApiCheck {
    static final String DAEMON_SET = "/apis/apps/v1/namespaces/kube-flannel/daemonsets/kube-flannel-ds";
    static final String PODS = "/api/v1/namespaces/kube-flannel/pods";
    private static final String NOTE = "flannel.alpha.coreos.com/";

    FlannelHealthy() {
        super("flannel/healthy");
    }

    /** Whether flannel is the network. */
    static boolean wanted(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.FLANNEL
                && cluster.binaries().flatMap(Binaries::flanneld).isEmpty();
    }

    @Override
    List<String> paths(Cluster cluster) {
        return wanted(cluster) ? List.of(DAEMON_SET, PODS, NodesReady.NODES) : List.of();
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        if (!wanted(fleet.cluster())) {
            return;
        }
        var daemonSet = Doc.object(api, DAEMON_SET);
        if (daemonSet.isEmpty()) {
            findings.error("", "the cluster has no flannel", Remedy.APPLY.as("apply the definition"));
            return;
        }
        DaemonSets.everywhere(
                "flannel",
                daemonSet.get(),
                new Pods(Doc.list(api, PODS)),
                NodesAsDefined.withPods(api, fleet),
                "kubectl -n kube-flannel describe pod",
                findings);
        NodesAsDefined.nodes(api, fleet.cluster()).forEach((host, node) -> address(host, node, findings));
    }

    /** Finds another address than the node's, unless somebody has set one on the node, as flannel lets them. */
    private static void address(Host host, Doc node, Findings findings) {
        var ip = host.address().contains(":") ? "public-ipv6" : "public-ip";
        var told = node.text("metadata", "annotations", NOTE + ip);
        var set = node.text("metadata", "annotations", NOTE + ip + "-overwrite")
                + node.text("metadata", "annotations", NOTE + "node-" + ip);
        if (!told.isEmpty() && set.isEmpty() && !told.equals(host.address())) {
            findings.error(
                    host.name(),
                    "flannel has told the other nodes the address " + told + ", not " + host.address()
                            + ": pods on other nodes cannot reach pods on this node",
                    Remedy.APPLY
                            .as("apply the definition, then verify again")
                            .or(
                                    "if the address stays, run ",
                                    Remedies.command(
                                            List.of(),
                                            "kubectl -n kube-flannel delete pods --field-selector spec.nodeName="
                                                    + host),
                                    Remedies.manual(", and read the log of the new pod")));
        }
    }
}
