package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Reported;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that every node reaches the API's endpoint, since some networks pass a VIP only to some hosts. If no node reaches the
 * endpoint, the API is down, which other checks report.
 */
public final class EndpointReached extends NamedCheck implements NeedsControlPlane {
    private static final String CONNECT = "exec 3<>\"/dev/tcp/$0/$1\"";

    /** A node's own proxy takes every connection, so only an answer shows that an apiserver is behind it. */
    private static final String ASK = "curl --disable -sSk --noproxy \"*\" --output /dev/null \"https://$0:$1/\"";

    private static final String CONNECT_OR_SAY = orSay(CONNECT);
    private static final String ASK_OR_SAY = orSay(ASK);

    public EndpointReached() {
        super("endpoint/reached", Where::nodes, scope -> List.of(connecting(scope.cluster())));
    }

    private static String orSay(String script) {
        return "timeout 5 bash -c '" + script + "' \"$0\" \"$1\" || { echo \"$2\"; exit 1; }";
    }

    private static String script(Cluster cluster) {
        return Balancer.onEveryNode(cluster) ? ASK : CONNECT;
    }

    /** Whether each node reaches the API through a proxy of its own that kha does not run. */
    public static boolean isForeignProxy(Cluster cluster) {
        return cluster.endpoint().isLocal()
                && !Balancer.onEveryNode(cluster)
                && cluster.masters().stream()
                        .noneMatch(master ->
                                master.address().equals(cluster.endpoint().address()));
    }

    /** Asks whether a node reaches the endpoint. */
    public static Read.Command connecting(Cluster cluster) {
        return connecting(cluster, cluster.endpoint().address());
    }

    private static Read.Command connecting(Cluster cluster, String address) {
        var port = String.valueOf(cluster.endpoint().port());
        return new Read.Command(List.of("bash", "-c", script(cluster), address, port), Duration.ofSeconds(5), true);
    }

    /** Tries a new endpoint that kha does not run. An outside load balancer may open its port only once it has backends. */
    public static Optional<Diagnostic> beforeMove(Fleet fleet) {
        var cluster = fleet.cluster();
        var endpoint = cluster.endpoint();
        var system = cluster.system();
        var address = system.hosts().getOrDefault(endpoint.address(), endpoint.address());
        var nodes = fleet.answering(Where.nodes(cluster));
        if (endpoint.vip().isPresent() || Balancer.onEveryNode(cluster) || nodes.isEmpty()) {
            return Optional.empty();
        }
        var owner = nodes.stream().filter(it -> it.address().equals(address)).findFirst();
        var host = owner.orElse(nodes.getFirst());
        // No firewall is between a host and itself, but the plan may start an apiserver or a service there.
        boolean sure = owner.isPresent()
                && endpoint.port() != cluster.kubeadm().bindPort()
                && system.packages().isEmpty()
                && system.services().isEmpty();
        var remedy = Remedies.of("first set up the load balancer, or correct the endpoint's address and port");
        var target = "the new endpoint " + endpoint.hostPort();
        return Known.asked(() -> fleet.advisory().seen(host).get(connecting(cluster, address)))
                .filter(answer -> !answer.ok())
                .map(answer -> sure
                        ? Reported.error(fleet, host.name(), "nothing listens at " + target, remedy)
                        : Reported.warning(fleet, host.name(), "the host cannot connect to " + target, remedy)
                                .withAside(why(answer))
                                .withDetail(". ", "If that stays so, the apply fails after the apiservers' restart"));
    }

    /** The wait before a host joins. Without it kubeadm would retry for minutes and not say what is wrong. */
    public static Op.Await await(Cluster cluster) {
        var endpoint = cluster.endpoint();
        var words = "This host cannot reach the API at " + endpoint.hostPort() + ": " + remedy(cluster) + ".";
        var orSay = Balancer.onEveryNode(cluster) ? ASK_OR_SAY : CONNECT_OR_SAY;
        return new Op.Await(
                "the host reaches the API at " + endpoint.hostPort(),
                List.of("bash", "-c", orSay, endpoint.address(), String.valueOf(endpoint.port()), words),
                Duration.ofSeconds(30),
                Duration.ofSeconds(1));
    }

    private static String remedy(Cluster cluster) {
        if (Balancer.onEveryNode(cluster)) {
            return "check that kha-nginx runs on the host, and open TCP port "
                    + cluster.kubeadm().bindPort() + " of the masters for it in firewalls";
        }
        if (isForeignProxy(cluster)) {
            return "check the host's own proxy for the API, and that it lists the masters";
        }
        var port = cluster.endpoint().port();
        return cluster.endpoint().vip().isPresent()
                ? "allow traffic and ARP for the VIP " + cluster.endpoint().address() + " to and from every master"
                        + " (in a cloud: allowed address pairs), and open TCP port " + port + " in firewalls"
                : "check the load balancer, and open TCP port " + port + " in firewalls";
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var cluster = fleet.cluster();
        var answers = new LinkedHashMap<Host, CommandAnswer>();
        fleet.answering(Where.nodes(cluster))
                .forEach(node -> answers.put(node, fleet.seen(node).get(connecting(cluster))));
        if (answers.values().stream().noneMatch(CommandAnswer::ok)) {
            return List.of();
        }
        var unreached = answers.entrySet().stream()
                .filter(told -> !told.getValue().ok())
                .map(told -> error(
                        told.getKey().name(),
                        "the host cannot reach the API at " + cluster.endpoint().hostPort() + ": "
                                + why(told.getValue()),
                        remedy(cluster)));
        var idle = Providers.of(fleet).all().stream()
                .filter(it -> !it.works()
                        && !it.program().isEmpty()
                        && cluster.masters().contains(it.host()))
                .map(it -> warning(
                        it.host().name(),
                        "the host cannot take over the endpoint with its " + it.program(),
                        "read the logs of " + it.program() + " and of "
                                + (it.backends().isEmpty() ? "the apiserver" : "HAProxy")));
        return Stream.concat(unreached, idle).toList();
    }

    private static String why(CommandAnswer answer) {
        return answer.exit() == CommandAnswer.NO_TIME
                ? "no answer"
                : answer.err()
                        .lines()
                        .findFirst()
                        .map(line -> line.replaceFirst(".*: ", ""))
                        .orElse("no connection");
    }

    @Override
    public boolean isOfEndpoint(Diagnostic finding) {
        return true;
    }
}
