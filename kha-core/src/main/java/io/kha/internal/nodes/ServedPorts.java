package io.kha.internal.nodes;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.NodeProxy;
import io.kha.Pool;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Ip;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The TCP ports that a pod must leave to the cluster's programs. With a hostPort it gets their connections, though they run on. */
public final class ServedPorts {
    /** The check of this, which lists the pods of all nodes. */
    public static final String CHECK = "network/ports";

    public static final String REMEDY = "give the pods another port, or keep them off these nodes";

    private ServedPorts() {}

    /** The port at which a node's kubelet serves. */
    public static int kubeletPort(Cluster cluster, Host node) {
        var settings = cluster.node(node);
        return kubeletPort(
                settings.kubeletArgs().get("port"), settings.kubelet().get("port"));
    }

    /** The same for the nodes of a pool, in a definition that is not validated yet. */
    public static int kubeletPort(Kubeadm kubeadm, Pool pool) {
        var flag = kubeadm.extraArgs(Kubeadm.Component.KUBELET).get("port");
        return kubeletPort(
                pool.kubeletArgs().getOrDefault("port", flag),
                pool.kubelet().getOrDefault("port", kubeadm.kubelet().get("port")));
    }

    private static int kubeletPort(@Nullable String flag, @Nullable Object field) {
        var port = flag != null ? flag : String.valueOf(field);
        return port.matches("[1-9]\\d{0,4}") ? Integer.parseInt(port) : 10250;
    }

    /** What to do where the API does not reach a kubelet. */
    public static Remedies toReachKubelet(Host node, Cluster cluster) {
        int port = kubeletPort(cluster, node);
        return Remedies.of("let the masters connect to the kubelet's port on this host (TCP " + port + ")")
                .or("if they can, read ", Remedies.inspect(node, "journalctl -u kubelet"), " there");
    }

    /**
     * The port and its program in words; empty if a pod may have it on this node.
     *
     * @param hostIp the address at which the pod wants it; empty for all
     */
    public static Optional<String> named(long port, String hostIp, boolean hostNetwork, Host node, Cluster cluster) {
        var address = Ip.canonical(hostIp);
        boolean any = List.of("", "0.0.0.0", "::").contains(address);
        boolean local = any || Ip.isLoopback(address);
        boolean own = any || address.equals(node.address());
        boolean master = cluster.masters().contains(node);
        var ports = new HashMap<Integer, String>();
        if (own) {
            ports.put(kubeletPort(cluster, node), "the kubelet");
        }
        if (own && master) {
            ports.put(cluster.kubeadm().bindPort(), "the apiserver");
        }
        if (own && cluster.etcdMembers().contains(node)) {
            ports.put(cluster.etcd().clientPort(), "etcd");
            ports.put(cluster.etcd().peerPort(), "etcd");
        }
        if (local && master && !hostNetwork) { // monitoring often passes these on at the node's own address
            ports.putAll(Map.of(10257, "the controller-manager", 10259, "the scheduler"));
        }
        if (local && cluster.endpoint() instanceof NodeProxy proxy) {
            ports.put(proxy.port(), "the API's endpoint");
        }
        cluster.endpoint()
                .vip()
                .filter(vip -> master && (local || address.equals(vip.address())))
                .ifPresent(vip -> {
                    ports.put(vip.port(), "the API's endpoint");
                    ports.put(vip.healthPort(), "the endpoint's health check");
                });
        return Optional.ofNullable(ports.get((int) port)).map(program -> "the port " + port + " of " + program);
    }
}
