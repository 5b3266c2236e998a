package io.kha;

import inet.ipaddr.IPAddress;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * A virtual IP address (VIP) for the Kubernetes API. keepalived moves the address between the masters, and nginx on each master spreads the
 * requests. Immutable: every setter returns a new value. Create one with {@link Endpoint#vip(String)}. Values are checked when a
 * {@link Cluster} is built.
 */
@CheckReturnValue
public final class Vip extends Setting implements Endpoint {
    private String notation = "";
    private String interfaceName = "";
    private int port = 8443;
    private int healthPort = 8442;
    private OptionalInt routerId = OptionalInt.empty();
    private Nginx nginx = new Nginx();

    private Vip() {}

    static Vip at(String notation) {
        return with(new Vip(), v -> v.notation = Given.word("address", notation));
    }

    /**
     * Sets the masters' network interface for the address, as named by {@code ip link}. A plan has an error if a master has no such
     * interface. By default, each master uses the interface with its own address, or the interface in the VIP's network if that is a
     * different one.
     */
    public Vip on(String interfaceName) {
        return with(this, v -> v.interfaceName = Given.word("interfaceName", interfaceName));
    }

    /** Sets the port of the API at this address. The default is 8443. */
    public Vip port(int port) {
        return with(this, v -> v.port = port);
    }

    /** Sets the port at which keepalived asks the load balancer whether it works. The default is 8442. */
    public Vip healthPort(int healthPort) {
        return with(this, v -> v.healthPort = healthPort);
    }

    /**
     * Sets the VRRP virtual router id, 1 to 255. Every VIP in a network needs its own id.
     *
     * <p>Stop keepalived on all masters before you change the id. The masters get the new id one after the other; until all have it, two of
     * them would hold the address.
     */
    public Vip routerId(int routerId) {
        return with(this, v -> v.routerId = OptionalInt.of(routerId));
    }

    /** Returns this value. keepalived always moves the address; other ways do not exist yet. */
    public Vip keepalived() {
        return this;
    }

    /** Returns this value. nginx always spreads the requests; other load balancers do not exist yet. */
    public Vip nginx() {
        return this;
    }

    /** Changes the settings of nginx. */
    public Vip nginx(UnaryOperator<Nginx> change) {
        return with(this, v -> v.nginx = changed("nginx", v.nginx, change));
    }

    /** The address as given, with its prefix length if it has one. */
    public String notation() {
        return notation;
    }

    /** The address, without a prefix length. */
    @Override
    public String address() {
        int slash = notation.indexOf('/');
        return Ip.canonical(slash < 0 ? notation : notation.substring(0, slash));
    }

    /** The prefix length of the address on the network interface. The default is 32, and 128 for IPv6. */
    public int prefix() {
        return Ip.interfaceAddress(notation)
                .map(IPAddress::getNetworkPrefixLength)
                .orElse(notation.contains(":") ? 128 : 32);
    }

    /** The port of the API. The default is 8443. */
    @Override
    public int port() {
        return port;
    }

    /** The port at which keepalived asks the load balancer whether it works. The default is 8442. */
    public int healthPort() {
        return healthPort;
    }

    /** The masters' network interface for the address; empty if none was set. */
    public String interfaceName() {
        return interfaceName;
    }

    /** The VRRP virtual router id. The default is the last byte of the address, or 255 if that byte is 0. */
    public int routerId() {
        if (routerId.isPresent()) {
            return routerId.getAsInt();
        }
        int last = Ip.address(address())
                .map(a -> a.getBytes()[a.getByteCount() - 1] & 0xff)
                .orElse(0);
        return last == 0 ? 255 : last;
    }

    /** The settings of the load balancer behind the address. */
    public Nginx loadBalancer() {
        return nginx;
    }

    @Override
    public Optional<Vip> vip() {
        return Optional.of(this);
    }

    @Override
    void normalize() {

        routerId = OptionalInt.of(routerId());
        notation = address() + "/" + prefix();
    }

    @Override
    public String toString() {
        return hostPort();
    }
}
