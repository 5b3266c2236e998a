package io.kha.internal.recipe.network;

import inet.ipaddr.IPAddress;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.HttpProxy;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what else is in the networks of pods and services: hosts' addresses, routes and name servers, and servers of the definition. */
final class Overlaps {
    /** Not on a node, which has a route for each other one. */
    static final Read.Command ROUTES = Read.passing(
            "sh",
            "-c",
            "[ -e \"$1\" ] || { ip -4 route show; ip -6 route show; }",
            "host-routes",
            Roles.KUBELET.path());

    /** The interfaces of pod networks and of kube-proxy, which outlast a reset. */
    private static final Pattern OF_A_CLUSTER = Pattern.compile(
            "cni\\d+|cbr0|flannel.*|cali.*|.*\\.cali(co)?|tunl0|cilium.*|lxc(_health|\\p{XDigit}{12})|kube-.*|weave|antrea.*|ovn.*|nodelocaldns");

    /** Bridges of containers and virtual machines on the host, which are often there without being used. */
    private static final Pattern LOCAL =
            Pattern.compile("docker.*|br-\\p{XDigit}{12}|(cni-)?podman\\d+|nerdctl\\d+|(vir|lx[cd])br\\d+");

    private static final Pattern ROUTE =
            Pattern.compile("(?m)^([\\p{XDigit}.:/]+) (?:via (?:inet6 )?(\\S+) )?dev (\\S+)(.*)$");

    private Overlaps() {}

    /**
     * Addresses that are in use.
     *
     * @param needed whether nodes or pods surely have to reach them
     */
    private record Use(String what, boolean needed) {}

    /**
     * @param bare the hosts that are no nodes yet
     * @param founding whether the networks can still be chosen
     */
    static List<Diagnostic> problems(Fleet fleet, List<Host> bare, boolean founding) {
        var cluster = fleet.cluster();
        var defined = Where.withLeaving(cluster).stream()
                .flatMap(host -> IpFamily.addresses(cluster, host).stream())
                .collect(Collectors.toSet());
        var problems = new ArrayList<Diagnostic>();
        var remedy =
                (founding ? "choose another network now" : "move the overlapping network or server to other addresses")
                        + ", because a cluster's pod and service networks cannot change once it is built";
        for (var family : IpFamily.of(cluster)) {
            Ip.network(family.podSubnet())
                    .ifPresent(pods -> uses(pods, fleet, bare, defined, true).forEach((use, where) -> {
                        var what = "the pod network " + pods + " overlaps " + use.what();
                        problems.add(
                                founding && use.needed()
                                        ? Diagnostic.error(where, what, remedy)
                                        : Diagnostic.warning(
                                                where, what + ", so pods and hosts may not reach it", remedy));
                    }));
            var services = Ip.network(family.serviceSubnet()).orElseThrow();
            // A running cluster may have a server of the definition among its own services.
            uses(services, fleet, bare, defined, founding)
                    .forEach((use, where) -> problems.add(Diagnostic.warning(
                            where,
                            "the service network " + services + " overlaps " + use.what()
                                    + ", so a service may get an address that is in use",
                            remedy)));
        }
        return problems;
    }

    /** What overlaps a network, and where that is. */
    private static Map<Use, String> uses(
            IPAddress network, Fleet fleet, List<Host> bare, Set<String> defined, boolean ofDefinition) {
        var hosts = new LinkedHashMap<Use, List<Host>>();
        for (var host : bare) {
            var seen = fleet.seen(host);
            Stream.of(
                            interfaces(seen, network, fleet.cluster(), defined),
                            routes(seen.get(ROUTES).out(), network, defined),
                            nameServers(seen, network, fleet.cluster()))
                    .flatMap(some -> some)
                    .distinct()
                    .forEach(use ->
                            hosts.computeIfAbsent(use, _ -> new ArrayList<>()).add(host));
        }
        var uses = new LinkedHashMap<Use, String>();
        hosts.forEach((use, where) -> uses.put(use, NetworkFits.names(where)));
        if (ofDefinition) {
            servers(fleet.cluster())
                    .forEach((key, servers) -> servers.stream()
                            .flatMap(server -> Ip.address(Ip.host(server)).stream())
                            .filter(network::contains)
                            .forEach(server -> uses.put(new Use("the server " + server + " of " + key, true), key)));
        }
        return uses;
    }

    /** The checks of the definition tell of a defined address in the network. */
    private static Stream<Use> interfaces(Seen host, IPAddress network, Cluster cluster, Set<String> defined) {
        return HostAddresses.of(host.get(HostAddresses.READ)).all().stream()
                .filter(own -> !OF_A_CLUSTER.matcher(own.device()).matches())
                .filter(own -> !(own.device().equals("docker0") && Flanneld.isUsed(cluster)))
                .flatMap(own -> {
                    var address = own.address().withoutPrefixLength();
                    var block = own.address().isPrefixed() ? own.address().toPrefixBlock() : address;
                    boolean inside = network.contains(address);
                    return (inside ? !defined.contains(address.toCanonicalString()) : block.contains(network))
                            ? Stream.of(new Use(
                                    "the network " + block + " of the interface " + Shown.plain(own.device()),
                                    inside && !LOCAL.matcher(own.device()).matches()))
                            : Stream.empty();
                });
    }

    /**
     * A wider route, such as the default one, only loses addresses that may be unused. The kernel's routes repeat the interfaces, and one
     * through a host of the cluster leads to its pods.
     */
    private static Stream<Use> routes(String output, IPAddress network, Set<String> defined) {
        return ROUTE.matcher(output)
                .results()
                .filter(route -> !OF_A_CLUSTER.matcher(route.group(3)).matches()
                        && !route.group(4).matches(".* proto (kernel|bird|" + PodRoutes.PROTOCOL + ")\\b.*")
                        && (route.group(2) == null || !defined.contains(route.group(2))))
                .flatMap(route -> Ip.network(route.group(1)).or(() -> Ip.address(route.group(1))).stream())
                .filter(network::contains)
                .map(target -> new Use("the route to " + target, false));
    }

    private static Stream<Use> nameServers(Seen host, IPAddress network, Cluster cluster) {
        return NameServers.of(host, cluster).stream()
                .flatMap(own -> own.servers().stream())
                .filter(server ->
                        network.contains(server) && !server.toCanonicalString().equals(cluster.clusterDns()))
                .map(server -> new Use("the name server " + server, true));
    }

    /** The servers that nodes and pods ask, by their settings. */
    private static Map<String, Collection<String>> servers(Cluster cluster) {
        var images = cluster.images();
        var system = cluster.system();
        return new TreeMap<>(Map.of(
                "dns.upstream", cluster.dns().upstream(),
                "dns.zones", flat(cluster.dns().zones()),
                "etcd", cluster.etcd().existing().map(ExistingEtcd::endpoints).orElse(List.of()),
                "images.mirror", flat(images.mirrors()),
                "images.repository", images.repository().stream().toList(),
                "kubeadm",
                        TokenIssuer.of(cluster).stream()
                                .map(TokenIssuer::discovery)
                                .toList(),
                "system.proxy", system.proxy().map(HttpProxy::url).stream().toList()));
    }

    private static List<String> flat(Map<String, List<String>> lists) {
        return lists.values().stream().flatMap(List::stream).toList();
    }
}
