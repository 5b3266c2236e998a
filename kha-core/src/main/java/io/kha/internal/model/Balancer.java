package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Nginx;
import io.kha.NodeProxy;
import io.kha.internal.nodes.Runtimes;
import java.util.List;
import java.util.Optional;

/**
 * The nginx that kha runs before the apiservers: on the masters for a VIP, and on all nodes as their proxy.
 *
 * @param ports the ports on which it listens
 * @param inContainer whether it runs in a Docker container
 */
public record Balancer(Nginx nginx, List<Integer> ports, boolean inContainer) {
    /** Empty if kha does not manage the endpoint. */
    public static Optional<Balancer> of(Cluster cluster) {
        if (cluster.endpoint() instanceof NodeProxy proxy) {
            return Optional.of(of(proxy.loadBalancer(), List.of(proxy.port()), cluster));
        }
        return cluster.endpoint()
                .vip()
                .map(vip -> of(vip.loadBalancer(), List.of(vip.port(), vip.healthPort()), cluster));
    }

    private static Balancer of(Nginx nginx, List<Integer> ports, Cluster cluster) {
        return new Balancer(nginx, ports, Runtimes.runs(cluster.runtime(), nginx));
    }

    /** Empty if the host runs none. */
    public static Optional<Balancer> on(Host host, Cluster cluster) {
        return of(cluster)
                .filter(_ -> cluster.masters().contains(host)
                        || onEveryNode(cluster) && cluster.workers().contains(host));
    }

    /** Whether the endpoint is a {@link NodeProxy}. */
    public static boolean onEveryNode(Cluster cluster) {
        return cluster.endpoint() instanceof NodeProxy;
    }
}
