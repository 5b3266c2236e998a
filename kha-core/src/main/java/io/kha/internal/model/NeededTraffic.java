package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Binaries;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The ports and protocols that a definition needs between its hosts. */
public final class NeededTraffic {
    public static final int TCP = 6;
    public static final int UDP = 17;
    private static final int IPIP = 4;
    private static final int VRRP = 112;

    /**
     * One kind of packets.
     *
     * @param protocol the number of the IP protocol
     * @param port 0 for a protocol without ports
     * @param user what needs these packets
     * @param vital whether the cluster itself needs them, and not only its workloads
     */
    public record Need(int protocol, int port, String user, boolean vital) {
        @Override
        public String toString() {
            return switch (protocol) {
                case TCP -> "TCP port " + port;
                case UDP -> "UDP port " + port;
                default -> "IP protocol " + protocol + (protocol == VRRP ? " (VRRP)" : " (IP in IP)");
            };
        }
    }

    private record Rule(Need need, Set<Host> from, Set<Host> to, List<IpFamily> families) {}

    private final List<Rule> rules = new ArrayList<>();
    private final List<IpFamily> both;
    private final List<IpFamily> first;
    private final Set<Host> nodes;
    private final Cluster cluster;
    private boolean networkKnown;

    private NeededTraffic(Cluster cluster) {
        this.cluster = cluster;
        both = IpFamily.of(cluster);
        first = both.subList(0, 1);
        var masters = cluster.masters();
        var members = cluster.etcdMembers();
        nodes = Set.copyOf(Lists.concat(masters, cluster.workers()));
        var flanneld = cluster.binaries().flatMap(Binaries::flanneld).isPresent();
        add(TCP, cluster.etcd().clientPort(), "etcd", Lists.concat(flanneld ? nodes : masters, members), members);
        add(TCP, cluster.etcd().peerPort(), "etcd", members, members);
        add(TCP, cluster.kubeadm().bindPort(), "the apiserver", nodes, masters);
    }

    /** Only what etcd and the apiservers need. */
    public static NeededTraffic ofServers(Cluster cluster) {
        return new NeededTraffic(cluster);
    }

    public static NeededTraffic of(Cluster cluster) {
        var traffic = ofServers(cluster);
        traffic.addOthers();
        return traffic;
    }

    private void addOthers() {
        var masters = cluster.masters();
        cluster.endpoint().vip().ifPresent(vip -> {
            add(TCP, vip.port(), "the VIP's load balancer", nodes, masters);
            add(VRRP, 0, "the VIP's keepalived", masters, masters);
        });
        addKubelets("the kubelet", first);
        int own = rules.size();
        addNetwork(cluster.network());
        networkKnown = rules.size() > own;
        // The ports of system are for anybody: the masters stand for their clients, and a first port for its range.
        addEach(
                Set.copyOf(masters),
                cluster.hosts(),
                first,
                host -> cluster.node(host).system().ports().stream()
                        .flatMap(port -> PortRange.of(port).stream())
                        .map(port -> new Need(
                                port.protocol().equals("tcp") ? TCP : UDP, port.first(), "a workload", false)));
    }

    private void addKubelets(String user, List<IpFamily> families) {
        addEach(
                nodes,
                nodes,
                families,
                node -> Stream.of(new Need(TCP, ServedPorts.kubeletPort(cluster, node), user, true)));
    }

    /** For ports that differ from host to host. */
    private void addEach(
            Set<Host> from, Collection<Host> hosts, List<IpFamily> families, Function<Host, Stream<Need>> needs) {
        var to = new LinkedHashMap<Need, Set<Host>>();
        hosts.forEach(host -> needs.apply(host)
                .forEach(need -> to.computeIfAbsent(need, _ -> new HashSet<>()).add(host)));
        to.forEach((need, its) -> rules.add(new Rule(need, from, its, families)));
    }

    /** What has to get from one host to another, at their addresses of a family. */
    public List<Need> between(Host from, Host to, IpFamily family) {
        return rules.stream()
                .filter(rule -> !from.equals(to) && rule.from.contains(from) && rule.to.contains(to))
                .filter(rule -> rule.families.contains(family))
                .map(Rule::need)
                .toList();
    }

    /** Whether kha knows what the pods' network needs. */
    public boolean isNetworkKnown() {
        return networkKnown;
    }

    private void addNetwork(Cni network) {
        if (network.kind() == Cni.Kind.NONE) {
            var text = new StringBuilder(NetworkAddons.texts(network).replaceAll("(?m)^[ \\t]*#.*", ""));
            for (var chart : Lists.only(Chart.class, network.addons())) {
                text.append("\nchart=" + chart.name() + chart.chart()
                                + chart.path().map(Object::toString).orElse("") + "\n")
                        .append(JSON.convertValue(ChartValues.plain(chart, cluster), Map.class));
            }
            addGiven(text.toString());
        } else if (network.kind() == Cni.Kind.FLANNEL && network.backend().equals("vxlan")) {
            amongNodes(UDP, 8472, "flannel's VXLAN", both);
        } else {
            addRouted();
        }
    }

    /** Pods' packets go as they are, to any port. The kubelet's port stands for them. */
    private void addRouted() {
        addKubelets("the routed pod network", both.subList(1, both.size()));
    }

    /** Knows the usual settings of flannel, Calico and Cilium, in a manifest and in the values of a chart. */
    private void addGiven(String text) {
        if (has(text, "\"Type\": *\"host-gw\"|backend=host-gw")) {
            addRouted();
        } else if (has(text, "\"Type\": *\"vxlan\"|^chart=.*flannel") && !has(text, "backend=(?!vxlan)")) {
            var port = Pattern.compile("(?:\"Port\": *|backendPort=)(\\d{1,5})").matcher(text);
            amongNodes(UDP, port.find() ? Integer.parseInt(port.group(1)) : 8472, "flannel's VXLAN", both);
        }
        var operator = has(text, "^kind: Installation\\b|^chart=.*(tigera|calico)");
        if (has(text, "calico_backend: \"?bird") || operator && !has(text, "bgp[:=] ?\"?Disabled")) {
            amongNodes(TCP, 179, "Calico's BGP", first);
        }
        if (has(text, "CALICO_IPV[46]POOL_VXLAN\\W+value\\W+(Always|Cross)|encapsulation[:=] ?\"?VXLAN")) {
            amongNodes(UDP, 4789, "Calico's VXLAN", first);
        } else if (!first.getFirst().isV6()
                && (has(text, "CALICO_IPV4POOL_IPIP\\W+value\\W+(Always|Cross)")
                        || operator && !has(text, "encapsulation[:=] ?\"?None"))) {
            amongNodes(IPIP, 0, "Calico's tunnel", first);
        }
        if (operator || has(text, "typha_service_name: \"?calico")) {
            amongNodes(TCP, 5473, "Calico's Typha", first);
        }
        if (has(text, "name: \"?cilium-config|^chart=.*cilium")) {
            amongNodes(TCP, 4240, "Cilium's health check", first);
            if (!has(text, "routing-?mode[:=] ?\"?native|\\btunnel[:=] ?\"?disabled")) {
                var geneve = has(text, "tunnel(-?protocol)?[:=] ?\"?geneve");
                amongNodes(UDP, geneve ? 6081 : 8472, "Cilium's tunnel", first);
            }
        }
    }

    private static boolean has(String text, String pattern) {
        return Pattern.compile("(?im)" + pattern).matcher(text).find();
    }

    private void amongNodes(int protocol, int port, String user, List<IpFamily> families) {
        rules.add(new Rule(new Need(protocol, port, user, true), nodes, nodes, families));
    }

    private void add(int protocol, int port, String user, Collection<Host> from, Collection<Host> to) {
        rules.add(new Rule(new Need(protocol, port, user, true), Set.copyOf(from), Set.copyOf(to), first));
    }
}
