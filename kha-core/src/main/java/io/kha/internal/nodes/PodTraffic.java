package io.kha.internal.nodes;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Lists;

/** What has to pass between nodes for their pods. */
public final class PodTraffic {
    private PodTraffic() {}

    /** A further alternative of a remedy, for an open port that does not help; empty for networks without this cause. */
    public static Remedies offloading(Cluster cluster) {
        var network = cluster.network();
        var nodes = Lists.concat(cluster.masters(), cluster.workers());
        return Remedies.alternative(
                        "; ", "if the port is open, a NIC such as VMware's vmxnet3 may corrupt VXLAN checksums")
                .and(
                        ": try ",
                        Remedies.command(nodes, "ethtool -K flannel.1 tx-checksum-ip-generic off"),
                        " on all nodes")
                .when(network.kind() == Cni.Kind.FLANNEL && network.backend().equals("vxlan"));
    }

    /** The advice where pods of different nodes do not reach each other. */
    public static String advice(Cni network) {
        var flannel = network.kind() == Cni.Kind.FLANNEL;
        if (network.kind() == Cni.Kind.BRIDGE || flannel && network.backend().equals("host-gw")) {
            return "let packets with the pods' addresses pass between the nodes";
        }
        return "open the ports that the pod network needs between the nodes"
                + (flannel && network.backend().equals("vxlan") ? " (flannel's vxlan: UDP port 8472)" : "");
    }
}
