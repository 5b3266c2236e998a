package io.kha;

import io.kha.internal.util.Ip;
import java.util.Optional;

/** The address at which nodes and users reach the Kubernetes API. Immutable. Values are checked when a {@link Cluster} is built. */
public sealed interface Endpoint permits Vip, NodeProxy, ExistingEndpoint {

    /**
     * Returns a virtual IP address (VIP) that kha manages. keepalived moves the address between the masters, and nginx on each master
     * spreads the requests.
     *
     * @param address the address, with a prefix length ({@code 10.0.0.10/24}) or without
     */
    static Vip vip(String address) {
        return Vip.at(address);
    }

    /** Returns a proxy on every node, which kha manages. It needs no address that moves, so it works in clouds and routed networks. */
    static NodeProxy nodeProxy() {
        return new NodeProxy();
    }

    /**
     * Returns a load balancer that kha does not manage.
     *
     * @param address the IP address or DNS name of the load balancer
     * @param port the port of the load balancer
     */
    static Endpoint existing(String address, int port) {
        return new ExistingEndpoint(address, port);
    }

    /** The IP address or DNS name, without a port. */
    String address();

    /** The port. */
    int port();

    /** The virtual IP address with its settings; empty for other kinds of endpoint. */
    default Optional<Vip> vip() {
        return Optional.empty();
    }

    /** Whether the address is a loopback address, at which each node reaches a proxy of its own: kha's, or one that exists. */
    default boolean isLocal() {
        return Ip.isLoopback(address());
    }

    /** The address and the port as in a URL, with IPv6 addresses in brackets. kubeadm calls this {@code controlPlaneEndpoint}. */
    default String hostPort() {
        return Ip.bracketed(address()) + ":" + port();
    }
}
