package io.kha.k8s;

import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.k8s.internal.client.ApiConnection;
import io.kha.k8s.internal.client.Deadlines;
import io.kha.k8s.internal.client.Direct;
import io.kha.k8s.internal.client.Kubeconfig;
import io.kha.k8s.internal.client.Reach;
import io.kha.k8s.internal.client.Request;
import io.kha.k8s.internal.client.RetriedRequests;
import io.kha.k8s.internal.client.Tunnels;
import io.kha.k8s.internal.client.Way;
import io.kha.k8s.internal.cluster.ApiRecipe;
import io.kha.k8s.internal.cluster.SmokeApplication;
import io.kha.k8s.internal.json.Yamls;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.transport.Connection;
import io.kha.transport.TransportException;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes API, asked through the hosts, or by a client of the official library that the caller brings. Immutable and thread-safe.
 *
 * <p>Unless a client is brought, requests go through tunnels of the hosts: first to the address that the kubeconfig names, then to each
 * master's own; opening a way has 10 seconds, every read 30, a request as a whole 60. Nothing is read from this machine, and no
 * program that a kubeconfig names is run.
 *
 * <p>An answer may have 64 MiB, which thousands of nodes or pods fit in; what is larger is not kept, and the error says what was asked.
 */
public final class KubernetesApi implements ClusterApi {
    private final @Nullable ApiClient callers;
    private final Deadlines deadlines;
    private final ApiRecipe recipe = new ApiRecipe();

    /** Through tunnels of the hosts. This is what core finds when no other is passed. */
    public KubernetesApi() {
        this(null, Deadlines.DEFAULT);
        Yamls.write(Yamls.read("{a: [1]}")); // a program may have another Jackson or SnakeYAML, which shows here
    }

    KubernetesApi(@Nullable ApiClient callers, Deadlines deadlines) {
        this.callers = callers;
        this.deadlines = deadlines;
    }

    /**
     * With the caller's own client: its address, credentials and threads. It stays the caller's and is not closed; of it kha changes
     * only, in a copy, that a request whose answer got lost is not sent again, and that each ends within 60 seconds. What an apiserver
     * refuses for the moment is asked again, five times at most. A run that ends early (by an interrupt or an error) cancels
     * its own request and sends none after it. Requests do not go through the hosts: a take-over cannot cut them off. A run that was
     * put out notices when it asks, each time before it sends a write, whether it still holds most of the masters. In either case the
     * one write that it is in the middle of sending may still arrive.
     */
    public static KubernetesApi over(ApiClient client) {
        return new KubernetesApi(client, Deadlines.DEFAULT);
    }

    /**
     * Returns a step that proves a cluster with an application: a web server with this image on port 80, which nodes answer for on port
     * 30080. It is the last step of a recipe, and stays in the cluster, in the namespace {@code kha-smoke}:
     *
     * <pre>{@code
     * Recipe.standard(new KubernetesApi()).after("dns/spread", KubernetesApi.smoke("nginx:1.29"), c -> List.of(Fleet.API))
     * }</pre>
     */
    public static Step smoke(String image) {
        return smoke(image, 80, 30080);
    }

    /**
     * Returns the same step with other ports.
     *
     * @param port the port on which the web server listens
     * @param nodePort the port on the nodes, from 30000 to 32767 unless the apiserver has another range
     */
    public static Step smoke(String image, int port, int nodePort) {
        return new SmokeApplication(image, port, nodePort);
    }

    @Override
    public boolean throughHosts() {
        return callers == null;
    }

    @Override
    public List<Placement> placements() {
        return recipe.placements();
    }

    @Override
    public List<Step> steps(Manifests addon) {
        return recipe.steps(addon);
    }

    @Override
    public List<Check> checks() {
        return recipe.checks();
    }

    @Override
    public Connection connect(Cluster cluster, Secret kubeconfig, List<Connection> hosts) throws InterruptedException {
        return callers == null ? through(cluster, kubeconfig, hosts) : direct(callers);
    }

    private Connection direct(ApiClient client) throws InterruptedException {
        return answering(new Direct(client, deadlines));
    }

    private Connection through(Cluster cluster, Secret kubeconfig, List<Connection> hosts) throws InterruptedException {
        var config = Kubeconfig.of(kubeconfig);
        return answering(new Tunnels(config, hosts, Way.targets(config.server(), cluster), deadlines));
    }

    /** A connection that has answered once. */
    private static Connection answering(Reach way) throws InterruptedException {
        var reach = new RetriedRequests(way, Duration.ofSeconds(1));
        var answered = false;
        try {
            var answer = reach.ask(Request.get("/version"));
            if (!answer.found()) {
                throw new TransportException(
                        answer.status() == 401
                                ? TransportException.Kind.AUTHENTICATION
                                : TransportException.Kind.UNREACHABLE,
                        Fleet.API.name(),
                        "GET /version answered " + answer.status() + ": "
                                + (answer.status() == 401
                                        ? "the kubeconfig's credentials are not accepted: use a new admin.conf"
                                        : "read the apiservers' logs"));
            }
            reach.awaitEtcd();
            answered = true;
            return new ApiConnection(reach);
        } finally {
            if (!answered) {
                reach.close();
            }
        }
    }
}
