package io.kha.internal.recipe.state;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.Keepalived;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The hosts that provide an endpoint which kha does not run, by what has been read of them before the plan. */
public final class Providers {
    public static final String KUBE_VIP = "kube-vip";
    public static final String KEEPALIVED = "keepalived";
    public static final String KHAS_KEEPALIVED = "kha-keepalived";
    private static final Read.Unit SERVICE = new Read.Unit("keepalived.service");
    private static final Read.Unit HAPROXY = new Read.Unit("haproxy.service");
    private static final Pattern SERVER = Pattern.compile("(?m)^\\s*server\\s+\\S+\\s+(\\S+)");

    /**
     * A host that has the endpoint's address, or can take it over.
     *
     * @param program what moves the address between hosts; empty if the host just has it
     * @param backends the apiservers of the HAProxy on the endpoint's port; none if there is no such list
     */
    public record Provider(Host host, String program, boolean works, List<String> backends) {}

    private final Fleet fleet;
    private final Cluster cluster;
    private final Endpoint endpoint;
    private final Set<String> addresses;
    private final boolean owned;
    private final Map<Host, Optional<Provider>> byHost = new HashMap<>();

    private Providers(Fleet fleet, Endpoint endpoint) {
        this.fleet = fleet.advisory();
        this.endpoint = endpoint;
        cluster = fleet.cluster();
        addresses = isForeign(endpoint) ? addresses() : Set.of();
        owned = Where.withLeaving(cluster).stream().anyMatch(this::owns);
    }

    public static Providers of(Fleet fleet) {
        return new Providers(fleet, fleet.cluster().endpoint());
    }

    /** Those of the endpoint that the masters still use, if the definition has another one and it is not kha's VIP. */
    public static Optional<Providers> ofFormer(Fleet fleet) {
        var now = fleet.advisory();
        var defined = fleet.cluster().endpoint().hostPort();
        var masters = Known.orElse(() -> Apiservers.existing(now), List.<Host>of());
        var used = masters.stream()
                .map(it -> Known.orElse(() -> new RunningSettings(now.seen(it), now.cluster()).endpoint(), defined))
                .toList();
        if (used.isEmpty() || used.contains(defined) || !used.getFirst().matches(".+:\\d{1,5}")) {
            return Optional.empty();
        }
        var address = used.getFirst().replaceAll("\\[|]?:\\d+$", "");
        var former = Endpoint.existing(address, Integer.parseInt(used.getFirst().replaceFirst(".*:", "")));
        var config = Known.orElse(() -> now.seen(masters.getFirst()).text(Keepalived.CONFIG), "");
        return Optional.of(new Providers(fleet, Keepalived.holds(config, address) ? Endpoint.vip(address) : former));
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Whether the endpoint is a master's apiserver itself, which no move takes away. */
    public boolean isMasterItself() {
        return endpoint.port() == cluster.kubeadm().bindPort()
                && cluster.masters().stream().anyMatch(this::owns);
    }

    /** Whether the endpoint is neither kha's VIP nor a proxy on each node. */
    public static boolean isForeign(Cluster cluster) {
        return isForeign(cluster.endpoint());
    }

    private static boolean isForeign(Endpoint endpoint) {
        return endpoint.vip().isEmpty() && !endpoint.isLocal();
    }

    public static List<Read<?>> reads(Cluster cluster) {
        return reads(cluster.endpoint());
    }

    private static List<Read<?>> reads(Endpoint endpoint) {
        return isForeign(endpoint)
                ? Lists.concat(List.of(Neighbours.READ, HostAddresses.READ, SERVICE, HAPROXY), lookup(endpoint))
                : List.of();
    }

    /** Lets a review read what no step has read of the masters. */
    public void ask() {
        for (var master : fleet.answering(cluster.masters())) {
            Known.asked(() -> {
                LiveObjects.ask(reads(endpoint), fleet.seen(master));
                return master;
            });
        }
    }

    private static List<Read.Command> lookup(Endpoint endpoint) {
        var name = endpoint.address();
        return Ip.address(name).isPresent() ? List.of() : List.of(Read.passing("getent", "ahosts", name));
    }

    /** What the endpoint stands for on a host. Debian gives a host's own name a loopback address. */
    public static Set<String> addresses(Seen seen, Cluster cluster, Endpoint endpoint) {
        var name = endpoint.address();
        var defined = cluster.system().hosts().getOrDefault(name, name);
        var found = Ip.address(defined).isPresent()
                ? defined
                : seen.get(lookup(endpoint).getFirst()).out();
        return found.lines()
                .map(line -> Ip.canonical(line.replaceFirst("\\s.*", "")))
                .filter(address -> !Ip.isLoopback(address))
                .collect(Collectors.toSet());
    }

    /** None for a name that each master resolves in its own way. */
    private Set<String> addresses() {
        var name = endpoint.address();
        var answers = Lists.concat(cluster.masters(), cluster.leaving()).stream()
                .map(host -> Known.orElse(() -> addresses(fleet.seen(host), cluster, endpoint), Set.<String>of()))
                .filter(found -> !found.isEmpty())
                .distinct()
                .toList();
        return answers.size() == 1
                ? answers.getFirst()
                : Where.withLeaving(cluster).stream()
                        .filter(host -> host.name().equals(name))
                        .map(Host::address)
                        .collect(Collectors.toSet());
    }

    /** Whether the endpoint is a host's own address. */
    public boolean owns(Host host) {
        return addresses.contains(host.address());
    }

    private boolean isEndpoint(String words) {
        return Stream.of(words.replaceFirst("[#!].*", "").split("[\\s,/{}]+", -1))
                .anyMatch(word -> addresses.contains(Ip.canonical(word)) || word.equalsIgnoreCase(endpoint.address()));
    }

    /** Whether a pod is a kube-vip for this endpoint. */
    public boolean isKubeVip(JsonNode pod) {
        return Lists.stream(pod.at("/spec/containers"))
                .filter(it -> (asText(it.path("name")) + asText(it.path("image"))).contains(KUBE_VIP))
                .flatMap(it -> Lists.stream(it.path("env")))
                .anyMatch(it ->
                        asText(it.path("name")).matches("(vip_)?address") && isEndpoint(asText(it.path("value"))));
    }

    private Optional<Provider> on(Host host) {
        if (owns(host)) {
            var backends = Known.orElse(() -> backends(Neighbours.of(fleet.seen(host))), List.<String>of());
            boolean up = fleet.answers(host) || fleet.refuses(host);
            return Optional.of(new Provider(host, "", up, backends));
        }
        var found = Neighbours.of(fleet.seen(host));
        var runs = found.lines("runs");
        boolean holds = interfaces(host).stream().anyMatch(addresses::contains);
        var backends = backends(found);
        boolean serves = backends.isEmpty()
                ? !cluster.masters().contains(host) || Known.orElse(() -> Apiservers.runs(host, fleet), true)
                : runs.contains("haproxy");
        boolean elects = found.lines(KUBE_VIP).stream().anyMatch(this::isEndpoint);
        if (elects || found.pods().stream().anyMatch(this::isKubeVip)) {
            boolean works = (holds || elects) && found.lines("rejected").isEmpty() && serves;
            return Optional.of(new Provider(host, KUBE_VIP, works, backends));
        }
        for (var program : List.of(KEEPALIVED, KHAS_KEEPALIVED)) {
            if (found.lines(program).stream().anyMatch(this::isEndpoint)) {
                return Optional.of(new Provider(host, program, runs.contains(KEEPALIVED) && serves, backends));
            }
        }
        return holds && !found.runsUnreadFailover()
                ? Optional.of(new Provider(host, "", serves, backends))
                : Optional.empty();
    }

    /** Whether a host has the endpoint beside its own address, without a program that kha knows. */
    public boolean hasAddedAddress(Host host) {
        return !owned && at(host).filter(it -> it.program().isEmpty()).isPresent();
    }

    private List<String> interfaces(Host host) {
        return Known.orElse(
                () -> HostAddresses.of(fleet.seen(host).get(HostAddresses.READ)).others(), List.of());
    }

    private List<String> backends(Neighbours found) {
        var lines = found.lines("haproxy");
        var binds = "\\s*bind\\s.*:" + endpoint.port() + "\\b.*";
        var port = ":" + cluster.kubeadm().bindPort();
        return Matches.of(SERVER, String.join("\n", lines))
                .filter(server -> server.endsWith(port) && lines.stream().anyMatch(line -> line.matches(binds)))
                .map(server -> server.substring(0, server.length() - port.length()))
                .map(server -> Ip.canonical(server.replaceAll("[\\[\\]]", "")))
                .toList();
    }

    /** None for a load balancer outside of the cluster, or if kha cannot tell. */
    public List<Provider> all() {
        return Where.withLeaving(cluster).stream()
                .flatMap(host -> at(host).stream())
                .toList();
    }

    public List<Provider> working() {
        return all().stream().filter(Provider::works).toList();
    }

    public Optional<Provider> at(Host host) {
        return addresses.isEmpty() || (owned && !owns(host))
                ? Optional.empty()
                : byHost.computeIfAbsent(host, _ -> Known.orEmpty(() -> on(host)));
    }

    /** The providers whose HAProxy does not list a master. A name that kha does not know may stand for any master. */
    public List<Provider> omitting(Host master) {
        var known = Where.withLeaving(cluster).stream().map(Host::name).toList();
        return all().stream()
                .filter(it -> !it.backends().isEmpty()
                        && it.backends().stream()
                                .noneMatch(server -> server.equals(master.address())
                                        || server.equals(master.name())
                                        || interfaces(master).contains(server)
                                        || (Ip.isLoopback(server) && it.host().equals(master))
                                        || (Ip.address(server).isEmpty() && !known.contains(server))))
                .toList();
    }

    /** Whether the endpoint is away while a master's apiserver restarts, or the {@code whole} host. */
    public boolean needs(Host master, boolean whole) {
        var others = working().stream()
                .filter(it -> !cluster.leaving().contains(it.host()))
                .filter(it -> !whole || notAtBoot(it).isEmpty())
                .filter(it ->
                        !it.host().equals(master) || (!whole && !it.backends().isEmpty()));
        boolean listsOthers = fleet.answering(cluster.masters()).stream()
                .anyMatch(other -> !other.equals(master) && omitting(other).isEmpty());
        return !working().isEmpty() && (others.findAny().isEmpty() || !listsOthers);
    }

    /** The services that a provider needs, and that somebody has started but not enabled. */
    public List<String> notAtBoot(Provider it) {
        return Stream.of(SERVICE, HAPROXY)
                .filter(unit -> unit.equals(SERVICE)
                        ? it.program().equals(KEEPALIVED)
                        : !it.backends().isEmpty())
                .filter(unit -> Known.orEmpty(
                                () -> Optional.of(fleet.seen(it.host()).get(unit)))
                        .filter(state -> state.isActive() && state.enabled().equals("disabled"))
                        .isPresent())
                .map(Read.Unit::name)
                .toList();
    }

    /** Whether a provider runs kube-vip without a static pod, so that the pod cannot start without the API. */
    public boolean isDaemonSet(Provider it) {
        return it.program().equals(KUBE_VIP)
                && Neighbours.of(fleet.seen(it.host())).pods().stream().noneMatch(this::isKubeVip);
    }

    /** Ends a pod that holds the VIP, before its host is wiped. */
    public List<Op> podStopped(Host host) {
        return at(host).map(Provider::program)
                .filter(program -> program.equals(KUBE_VIP)
                        || (program.equals(KEEPALIVED)
                                && Neighbours.of(fleet.seen(host))
                                        .lines("in-pod")
                                        .contains(program)))
                .map(program -> List.<Op>of(HostScript.of("leave-endpoint", program)
                        .with(addresses.stream().sorted().toList())
                        .attached(Duration.ofMinutes(3), Map.of())))
                .orElse(List.of());
    }

    /** Switches off a keepalived that would keep the VIP on a host without a cluster. */
    public List<Op> serviceStopped(Seen seen) {
        return at(seen.host()).filter(it -> it.program().equals(KEEPALIVED)).isPresent()
                ? NeededOps.off(seen, SERVICE.name())
                : List.of();
    }
}
