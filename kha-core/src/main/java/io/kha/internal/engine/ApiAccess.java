package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Secret;
import io.kha.step.ClusterApi;
import io.kha.transport.Connection;
import io.kha.transport.Digests;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster's API.
 *
 * @param cluster the cluster
 * @param provider opens connections to the API
 * @param kubeconfigs the administrator's kubeconfig of every master that has one, at least one; each may be damaged or expired
 */
record ApiAccess(Cluster cluster, ClusterApi provider, List<Secret> kubeconfigs) {

    /**
     * A connection to the API of a cluster, with the digest of its kubeconfig and the hosts that it leads through. Digest and hosts are
     * empty if the transport simulates the API.
     */
    record Opened(Connection connection, Cluster cluster, String digest, Map<Host, Connection> hosts) {
        /** Whether all connections that carry its tunnels have been closed. */
        boolean isCutOff(Map<Host, Connection> open) {
            return !hosts.isEmpty() && hosts.entrySet().stream().noneMatch(open.entrySet()::contains);
        }

        /** Whether this is the connection that {@code access} would open. */
        boolean openedBy(ApiAccess access) {
            return cluster.equals(access.cluster())
                    && (digest.isEmpty()
                            || access.kubeconfigs().stream()
                                    .map(ApiAccess::digest)
                                    .anyMatch(digest::equals));
        }
    }

    /**
     * Opens a connection with the first kubeconfig that works. If an answer does not come in time, the other kubeconfigs are not tried,
     * because each would take as long again.
     *
     * @param hosts masters with an open connection each
     * @param rollCall that of the running call, which the connection may outlive
     * @throws TransportException if no answer came in time, or no kubeconfig works. The exception is the first that may go away by itself,
     *     otherwise the first
     */
    Opened open(Transport transport, Map<Host, Connection> hosts, Supplier<@Nullable RollCall> rollCall)
            throws TransportException, InterruptedException {
        var own = transport.cluster(cluster);
        if (own.isPresent()) {
            return new Opened(own.get(), cluster, "", Map.of());
        }
        var ways = hosts.entrySet().stream()
                .map(it -> heeding(rollCall, it.getKey(), it.getValue()))
                .toList();
        @Nullable TransportException trouble = null;
        for (var config : kubeconfigs) {
            try {
                var connection = provider.connect(cluster, config, ways);
                return new Opened(connection, cluster, digest(config), hosts);
            } catch (TransportException e) {
                if (e.kind() == TransportException.Kind.TIMEOUT) {
                    throw e;
                }
                trouble = trouble == null || passes(e) && !passes(trouble) ? e : trouble;
            }
        }
        throw Objects.requireNonNull(trouble, "at least one kubeconfig");
    }

    private static Connection heeding(Supplier<@Nullable RollCall> rollCall, Host host, Connection connection) {
        return new ForwardingConnection(connection) {
            @Override
            public Tunnel tunnel(String address, int port) throws InterruptedException {
                var roll = rollCall.get();
                return roll == null ? super.tunnel(address, port) : roll.tunnel(host, connection, address, port);
            }
        };
    }

    private static boolean passes(TransportException trouble) {
        return trouble.kind() == TransportException.Kind.UNREACHABLE;
    }

    private static String digest(Secret config) {
        return Digests.sha256(config.reveal());
    }
}
