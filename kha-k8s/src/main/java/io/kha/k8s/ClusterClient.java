package io.kha.k8s;

import io.kha.Access;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.NodeProxy;
import io.kha.k8s.internal.client.Deadlines;
import io.kha.k8s.internal.client.Kubeconfig;
import io.kha.k8s.internal.client.Server;
import io.kha.k8s.internal.client.SimulatedAnswers;
import io.kha.k8s.internal.client.TunnelSocketFactory;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.Config;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.Proxy;
import java.time.Duration;
import java.util.List;

/**
 * Creates clients of the official Kubernetes library for a cluster, with an administrator's credentials.
 *
 * <pre>{@code
 * ApiClient client = ClusterClient.direct(kha.access(cluster));
 *
 * try (var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
 *     var nodes = new CoreV1Api(client.api()).listNode().execute();
 * }
 * }</pre>
 *
 * <p>{@link #direct} is for a machine that reaches the cluster's endpoint, such as its VIP. {@link #through} is for a machine that reaches
 * the masters only by SSH. Both support every feature of the library, including watches.
 */
public final class ClusterClient implements AutoCloseable {
    /** Long enough to try three masters that do not answer. */
    private static final Duration CONNECT = Duration.ofSeconds(40);

    private final ApiClient api;
    private final TunnelSocketFactory sockets;

    private ClusterClient(ApiClient api, TunnelSocketFactory sockets) {
        this.api = api;
        this.sockets = sockets;
    }

    /**
     * Creates a client that connects from this machine to the server in the kubeconfig. The client stays usable after {@code Kha} is
     * closed, and needs no closing itself. This call sends nothing.
     *
     * @throws KhaException if the kubeconfig cannot be used
     */
    public static ApiClient direct(Access access) {
        Kubeconfig.of(access.kubeconfig()); // reports errors without quoting the text
        try {
            return Config.fromConfig(new StringReader(access.kubeconfig().revealText()));
        } catch (IOException | RuntimeException e) { // its message may quote the kubeconfig
            throw ErrorCode.INVALID_FILE.exception(
                    "client-java cannot read the kubeconfig (" + e.getClass().getSimpleName() + ")",
                    "use the /etc/kubernetes/admin.conf of a master");
        }
    }

    /**
     * Creates a client that connects through the masters, with its own connections to them. Requests go to the cluster's endpoint, or to
     * a master's own apiserver if the endpoint does not answer. If a master fails, the next connection goes through another one. The first
     * request opens the first connection. The masters' sshd must allow forwarding. With a {@link SimulatedFleet}, the simulated API answers;
     * it supports no watches.
     *
     * @param hosts the transport to the masters, as given to {@code Kha}. This client does not close it, and stays usable after {@code Kha}
     *     is closed
     * @param cluster if {@code Kha} has a resolver of its own for the masters' DNS names, the cluster of a plan, which has their addresses
     * @throws KhaException if the kubeconfig cannot be used
     */
    public static ClusterClient through(Transport hosts, Cluster cluster, Access access) {
        var server = Kubeconfig.of(access.kubeconfig()).server();
        var api = direct(access);
        if (cluster.endpoint() instanceof NodeProxy proxy) {
            // The kubeconfig names one master, which may fail or leave. Every master has a proxy, and a certificate for
            // it.
            server = new Server(proxy.address(), proxy.port(), "", true);
            api.setBasePath("https://" + proxy.hostPort());
        }
        var sockets = new TunnelSocketFactory(hosts, cluster, server, Deadlines.DEFAULT.connect());
        var http = api.getHttpClient()
                .newBuilder()
                .socketFactory(sockets)
                .dns(name -> List.of(InetAddress.getByAddress(name, new byte[4]))) // the master resolves the name
                .proxy(Proxy.NO_PROXY)
                .connectTimeout(CONNECT);
        if (hosts instanceof SimulatedFleet fleet) {
            http.addInterceptor(new SimulatedAnswers(fleet, cluster));
        } else if (hosts.cluster().isPresent()) {
            throw new IllegalArgumentException(
                    "the transport wraps simulated hosts, which have no tunnels: pass the SimulatedFleet itself");
        }
        api.setHttpClient(http.build());
        return new ClusterClient(api, sockets);
    }

    /** Returns the client. It works until this object is closed. Its timeouts and headers can be changed; its HTTP client must stay. */
    public ApiClient api() {
        return api;
    }

    /** Aborts running requests and watches, and closes all connections. OkHttp's idle threads end within a minute. */
    @Override
    public void close() {
        var http = api.getHttpClient();
        http.dispatcher().cancelAll();
        http.dispatcher().executorService().shutdown();
        sockets.close();
        http.connectionPool().evictAll();
    }
}
