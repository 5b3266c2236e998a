package io.kha;

import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.util.Locale;
import java.util.Objects;

/**
 * A Linux host. Immutable.
 *
 * @param name the name of the node in the cluster, a DNS name in lower case with at most 63 characters, with or without dots
 * @param address the IPv4 or IPv6 address of the host, or a DNS name that has this address
 * @param port the port of the host's SSH server
 */
public record Host(String name, String address, int port) {
    public Host {
        name = Given.word("name", name);
        address = Given.word("address", address);
        address = Ip.isDnsName(address) ? address.toLowerCase(Locale.ROOT) : address;
    }

    /**
     * Returns a host with SSH at port 22. With an address it is named after the address ({@code ip-10-0-0-11}); a DNS name is also the name of
     * its node.
     */
    public static Host of(String address) {
        Objects.requireNonNull(address, "address");
        if (Ip.isDnsName(address.strip())) {
            return of(address.strip().toLowerCase(Locale.ROOT), address);
        }
        return of("ip-" + address.strip().replace('.', '-').replace(':', '-'), address);
    }

    /** Returns a host with a name and an address or DNS name, and with SSH at port 22. */
    public static Host of(String name, String address) {
        return new Host(name, address, 22);
    }

    /** Returns the same host with SSH at another port. */
    public Host port(int port) {
        return new Host(name, address, port);
    }

    /** Uses the address and port only: names are usually derived from the address, and mixing both in causes collisions. */
    @Override
    public int hashCode() {
        return address.hashCode() * 31 + port;
    }

    @Override
    public String toString() {
        return name;
    }
}
