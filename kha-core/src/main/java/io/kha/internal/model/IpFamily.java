package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.DualStack;
import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a cluster has of IPv4, or of IPv6.
 *
 * @param second the definition's dual stack, if this is the second family
 */
public record IpFamily(String podSubnet, String serviceSubnet, int nodePrefix, Optional<DualStack> second) {
    /** The family of the hosts' addresses, then the other one if the cluster has both. */
    public static List<IpFamily> of(Cluster cluster) {
        return of(ClusterParts.draft(cluster));
    }

    /** The same for a definition that has a network. */
    public static List<IpFamily> of(Draft draft) {
        var network = Objects.requireNonNull(draft.network());
        var first = new IpFamily(network.podSubnet(), draft.serviceSubnet(), network.nodePrefix(), Optional.empty());
        return Optional.ofNullable(draft.dualStack())
                .map(dual -> new IpFamily(dual.podSubnet(), dual.serviceSubnet(), dual.nodePrefix(), Optional.of(dual)))
                .map(second -> List.of(first, second))
                .orElse(List.of(first));
    }

    /** A value of each family, with a comma between them, as Kubernetes' flags take it. */
    public static String joined(Cluster cluster, Function<IpFamily, Object> value) {
        return of(cluster).stream().map(value).map(String::valueOf).collect(Collectors.joining(","));
    }

    /** The pods' networks; none if Kubernetes has no pod CIDR. */
    public static List<String> pods(Cluster cluster) {
        return of(cluster).stream()
                .map(IpFamily::podSubnet)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    /** The pods' networks, {@link #joined}. */
    public static String podSubnets(Cluster cluster) {
        return joined(cluster, IpFamily::podSubnet);
    }

    /** The services' networks, {@link #joined}. */
    public static String serviceSubnets(Cluster cluster) {
        return joined(cluster, IpFamily::serviceSubnet);
    }

    /** The addresses of a host, in the order of the families. */
    public static List<String> addresses(Cluster cluster, Host host) {
        return of(cluster).stream()
                .flatMap(family -> family.address(host).stream())
                .toList();
    }

    /** The kubelet's flag {@code node-ip}. */
    public static String nodeIp(Cluster cluster, Host host) {
        return String.join(",", addresses(cluster, host));
    }

    /** A host's address in this family. Only hosts that are no nodes, or that leave, may have none. */
    public Optional<String> address(Host host) {
        return second.isPresent() ? second.get().addressOf(host) : Optional.of(host.address());
    }

    /** The first address of the services, which the Service {@code kubernetes} has in the first family. */
    public String apiService() {
        var first = Ip.network(serviceSubnet).orElseThrow().getLower();
        return first.withoutPrefixLength().increment(1).toCanonicalString();
    }

    public boolean isV6() {
        return (podSubnet.isEmpty() ? serviceSubnet : podSubnet).contains(":");
    }

    /** Whether an address or a network is of this family. */
    public boolean has(String address) {
        return address.contains(":") == isV6();
    }

    @Override
    public String toString() {
        return isV6() ? "IPv6" : "IPv4";
    }
}
