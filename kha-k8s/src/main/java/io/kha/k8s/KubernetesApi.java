package io.kha.k8s;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.Secret;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.StatusPart;
import io.kha.step.Step;
import io.kha.transport.Connection;
import io.kha.transport.TransportException;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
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

    /** Through tunnels of the hosts. This is what core finds when no other is passed. */
    public KubernetesApi() {
        this(null, Deadlines.DEFAULT);
        Yamls.write(Yamls.read("{a: [1]}")); // a program may have another Gson or SnakeYAML, which shows here
    }

    KubernetesApi(@Nullable ApiClient callers, Deadlines deadlines) {
        this.callers = callers;
        this.deadlines = deadlines;
    }

    /**
     * With the caller's own client: its address, credentials and threads. It stays the caller's and is not closed; of it kha changes
     * only, in a copy, that a request whose answer got lost is not sent again, and that each ends within 60 seconds. What an apiserver
     * refuses for the moment is asked again, five times at most. A run that ends early (an interrupt, a listener that throws) cancels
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
        Function<Cluster, List<Host>> api = cluster -> List.of(Fleet.API);
        var today = List.of(
                Placement.on(kubeadm(ClusterInfoEndpoint::where), new ClusterInfoEndpoint())
                        .after("kubeadm/join-control-plane"),
                Placement.on(kubeadm(KubeProxySettings::where), new KubeProxySettings()),
                Placement.on(kubeadm(api), new KubeProxyEndpoint()),
                Placement.on(
                        KubernetesApi::withFlannel,
                        new Manifest("network/flannel", "flannel", ClusterApi::networkManifest)),
                Placement.on(
                        KubernetesApi::withManifest,
                        new Manifest("network/manifest", "the pods' network", ClusterApi::networkManifest)),
                Placement.on(KubernetesApi::withNetwork, new NodesReady())
                        .after("kubeadm/join-control-plane", "kubeadm/join"),
                Placement.on(KubernetesApi::fromBinaries, new MastersLabelled()),
                Placement.on(
                        KubernetesApi::fromBinaries,
                        new Manifest("binaries/addons", "rights on kubelets, and the cluster's DNS", Addons::manifest)),
                Placement.on(kubeadm(api), new ControlPlaneReady()),
                Placement.on(kubeadm(api), AddonReady.kubeProxy()),
                Placement.on(KubernetesApi::withFlannel, AddonReady.flannel()),
                Placement.on(KubernetesApi::withDns, AddonReady.dns()),
                Placement.on(kubeadm(KubernetesApi::withOneDnsPod), new DnsReplicas()),
                Placement.on(KubernetesApi::withSeveralNodes, new DnsSpread()));
        return today.stream().map(OlderApi::of).toList();
    }

    /** Without a network of kha's nodes and DNS become Ready when the caller has brought one, which nobody here knows of. */
    private static List<Host> withNetwork(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.NONE ? withManifest(cluster) : List.of(Fleet.API);
    }

    private static Function<Cluster, List<Host>> kubeadm(Function<Cluster, List<Host>> where) {
        return cluster -> cluster.binaries().isEmpty() ? where.apply(cluster) : List.of();
    }

    private static List<Host> fromBinaries(Cluster cluster) {
        return cluster.binaries().isPresent() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withDns(Cluster cluster) {
        return Addons.hasDns(cluster) ? withNetwork(cluster) : List.of();
    }

    private static List<Host> withManifest(Cluster cluster) {
        return cluster.network().manifest().isPresent() ? List.of(Fleet.API) : List.of();
    }

    private static List<Host> withSeveralNodes(Cluster cluster) {
        return NodesReady.nodes(cluster).size() > 1 ? withDns(cluster) : List.of();
    }

    /** kubeadm makes one pod of kube-dns, and from 1.11 on two of CoreDNS. */
    private static List<Host> withOneDnsPod(Cluster cluster) {
        return cluster.kubernetes().atLeast(1, 11) ? List.of() : withSeveralNodes(cluster);
    }

    private static List<Host> withFlannel(Cluster cluster) {
        return FlannelHealthy.wanted(cluster) ? List.of(Fleet.API) : List.of();
    }

    @Override
    public List<Check> checks() {
        var today = List.of(
                new EndpointAnswers(),
                new NodesHealthy(),
                new ControlPlanePods(),
                new Leaders(),
                new KubeProxyHealthy(),
                new FlannelHealthy(),
                new FlannelSubnets(),
                new PodsReached(),
                new DnsPods(),
                new DnsLookup());
        return today.stream().map(OlderApi::of).toList();
    }

    @Override
    public List<StatusPart> statusParts() {
        return List.of(new NodesPart(), new ApiserversPart(), new LeadersPart());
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
            answered = true;
            return new ApiConnection(reach);
        } finally {
            if (!answered) {
                reach.close();
            }
        }
    }
}
