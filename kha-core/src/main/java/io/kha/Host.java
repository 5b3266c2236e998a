package io.kha;

import io.kha.internal.model.Given;
import java.util.Objects;

/**
 * A Linux host. Immutable.
 *
 * @param name the name of the node in the cluster, a DNS name in lower case with at most 63 characters, with or without dots
 * @param address the IPv4 or IPv6 address of the host
 * @param port the port of the host's SSH server
 */
public record Host(String name, String address, int port) {
    public Host {
        name = Given.word("name", name);
        address = Given.word("address", address);
    }

    /** Returns a host with an address, named after the address ({@code ip-10-0-0-11}), and with SSH at port 22. */
    public static Host of(String address) {
        Objects.requireNonNull(address, "address");
        return of("ip-" + address.strip().replace('.', '-').replace(':', '-'), address);
    }

    /** Returns a host with a name and an address, and with SSH at port 22. */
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
