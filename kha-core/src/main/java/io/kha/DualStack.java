package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The second family of addresses in a cluster with both IPv4 and IPv6. The first family is that of the hosts, the endpoint, {@link Cni} and
 * {@link Cluster#serviceSubnet()}; etcd, the API and the cluster's DNS use only the first. Pods get an address of each family, and so do
 * Services that ask for both.
 *
 * <p>Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class DualStack extends Setting {
    private String podSubnet = "";
    private String serviceSubnet = "";
    private OptionalInt nodePrefix = OptionalInt.empty();
    private Map<String, String> addresses = Map.of();

    private DualStack() {}

    /**
     * Returns a second family with its networks in CIDR form. Every node needs an {@link #address(String, String) address} in it too.
     *
     * @param podSubnet the second network of the pods, such as {@code fd00:10:244::/56}
     * @param serviceSubnet the second network of the services, such as {@code fd00:10:96::/112}
     */
    public static DualStack of(String podSubnet, String serviceSubnet) {
        return new DualStack().podSubnet(podSubnet).serviceSubnet(serviceSubnet);
    }

    /** Sets the second network of the pods in CIDR form. */
    public DualStack podSubnet(String podSubnet) {
        return with(this, v -> v.podSubnet = Ip.canonicalNetwork(Given.word("podSubnet", podSubnet)));
    }

    /** Sets the second network of the services in CIDR form. */
    public DualStack serviceSubnet(String serviceSubnet) {
        return with(this, v -> v.serviceSubnet = Ip.canonicalNetwork(Given.word("serviceSubnet", serviceSubnet)));
    }

    /** Sets the prefix length of each node's part of the pods' second network. */
    public DualStack nodePrefix(int nodePrefix) {
        return with(this, v -> v.nodePrefix = OptionalInt.of(nodePrefix));
    }

    /**
     * Sets the second address of a node. The host must have it on one of its interfaces.
     *
     * @param host the host's name, or its first IP address if the definition has that
     */
    public DualStack address(String host, String address) {
        var more = new LinkedHashMap<>(addresses);
        more.put(Ip.canonical(Given.word("host", host)), Ip.canonical(Given.word("address", address)));
        return with(this, v -> v.addresses = Collections.unmodifiableMap(more));
    }

    /** The second network of the pods in CIDR form. */
    public String podSubnet() {
        return podSubnet;
    }

    /** The second network of the services in CIDR form. */
    public String serviceSubnet() {
        return serviceSubnet;
    }

    /** The prefix length of each node's part of the pods' second network. The default is 64, and 24 for IPv4. */
    public int nodePrefix() {
        return nodePrefix.orElse(podSubnet.contains(":") ? 64 : 24);
    }

    /** The second addresses, by the names or first addresses of their hosts. */
    public Map<String, String> addresses() {
        return addresses;
    }

    /** The second address of a host; empty if it has none. An entry with the host's name goes before one with its first address. */
    public Optional<String> addressOf(Host host) {
        return Optional.ofNullable(addresses.get(host.name()))
                .or(() ->
                        Optional.ofNullable(addresses.get(host.address())).filter(_ -> !Ip.isDnsName(host.address())));
    }

    @Override
    void normalize() {
        nodePrefix = OptionalInt.of(nodePrefix());
    }

    @Override
    public String toString() {
        return "pods " + podSubnet + ", services " + serviceSubnet;
    }
}
