package io.kha;

import inet.ipaddr.AddressValueException;
import inet.ipaddr.IPAddress;
import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Creates several hosts at once. */
public final class Hosts {
    private Hosts() {}

    /** Returns hosts with these addresses or DNS names, each as {@link Host#of(String)} makes it. */
    public static List<Host> of(String... addresses) {
        Objects.requireNonNull(addresses, "addresses");
        return Given.list("addresses", Arrays.asList(addresses)).stream()
                .map(a -> Host.of(Ip.canonical(a)))
                .toList();
    }

    /**
     * Returns hosts with consecutive addresses, named after their addresses, and with SSH at port 22.
     *
     * @param first the first address
     * @param count the number of hosts, at least 1
     * @throws IllegalArgumentException if {@code first} is not an IP address, {@code count} is not positive, or there are not enough
     *     addresses
     */
    public static List<Host> range(String first, int count) {
        Objects.requireNonNull(first, "first");
        IPAddress start = Ip.address(first)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Hosts.range: not an IPv4 or IPv6 address: " + Shown.quoted(first)));
        if (count < 1) {
            throw new IllegalArgumentException("Hosts.range: count must be at least 1, not " + count);
        }
        try {
            return IntStream.range(0, count)
                    .mapToObj(i -> Host.of(start.increment(i).toCanonicalString()))
                    .toList();
        } catch (AddressValueException e) {
            throw new IllegalArgumentException(
                    "Hosts.range: fewer than " + count + " addresses from " + first + " on", e);
        }
    }
}
